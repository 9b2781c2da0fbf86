/** The ways to serve the dashboard that the manual names. */
import { execFileSync, spawn } from 'node:child_process'
import { once } from 'node:events'
import { mkdtempDisposableSync, writeFileSync } from 'node:fs'
import { connect, createServer } from 'node:net'
import { tmpdir } from 'node:os'
import { join } from 'node:path'
import { trackProcess } from '@quorate/test-support/leftovers'
import { until } from '@quorate/test-support/until'
import express from 'express'
import fastify from 'fastify'
import { createDashboard, serveDashboard } from 'quorate/dashboard'

const path = '/admin/quorate'

/** The application has a body parser, as most have. */
export async function inExpress(peer, token) {
  const stack = new AsyncDisposableStack()
  const app = express().use(express.json())
  app.all(path, stack.use(createDashboard(peer, { token })))
  const server = stack.use(app.listen(0, '127.0.0.1'))
  await once(server, 'listening')
  return Object.assign(stack, { url: `http://127.0.0.1:${server.address().port}${path}` })
}

export async function inFastify(peer, token) {
  const stack = new AsyncDisposableStack()
  const app = stack.use(fastify())
  app.all(path, stack.use(createDashboard(peer, { token })))
  return Object.assign(stack, { url: (await app.listen({ host: '127.0.0.1', port: 0 })) + path })
}

/** HAProxy speaks HTTP/2 to the browser, and removes the path. Chromium resolves the name to loopback. */
export async function behindProxy(peer, token) {
  const name = 'quorate.localhost'
  const stack = new AsyncDisposableStack()
  const server = stack.use(await serveDashboard(peer, { token, allowedHosts: [name] }))
  const folder = stack.use(mkdtempDisposableSync(join(tmpdir(), 'quorate-proxy-'))).path
  const request = `req -x509 -newkey ec -pkeyopt ec_paramgen_curve:P-256 -nodes -subj /CN=${name}`
  const files = ['-keyout', 'site.pem.key', '-out', 'site.pem']
  execFileSync('openssl', [...request.split(' '), ...files], { cwd: folder, stdio: 'pipe' })
  const port = await freePort()
  const configuration = `listen dashboard
    mode http
    timeout connect 30s
    timeout client 30s
    timeout server 30s
    bind 127.0.0.1:${port} ssl crt site.pem alpn h2,http/1.1
    http-request deny unless { path ${path} }
    http-request set-path /
    server quorate ${new URL(server.url).host}\n`
  writeFileSync(join(folder, 'haproxy.cfg'), `global\n    maxconn 64\n${configuration}`)
  const env = { PATH: `${process.env.PATH}:/usr/sbin` }
  const proxy = spawn('haproxy', ['-f', 'haproxy.cfg'], { cwd: folder, env, stdio: 'inherit' })
  trackProcess(proxy)
  const ended = once(proxy, 'close')
  stack.defer(() => proxy.kill() && ended)
  await until('the proxy listens', () => {
    const socket = connect(port, '127.0.0.1')
    return once(socket, 'connect').then(
      () => socket.destroy(),
      () => false,
    )
  })
  return Object.assign(stack, { url: `https://${name}:${port}${path}` })
}

export async function freePort(): Promise<number> {
  await using server = createServer().listen(0, '127.0.0.1')
  await once(server, 'listening')
  return server.address().port
}
