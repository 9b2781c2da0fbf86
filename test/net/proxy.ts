/** HAProxy between one host and others. It keeps addresses and ports, so neither end can see it. */
import { execFileSync, spawn } from 'node:child_process'
import { once } from 'node:events'
import { mkdtempSync, rmSync, writeFileSync } from 'node:fs'
import { tmpdir } from 'node:os'
import { join } from 'node:path'
import { trackProcess } from '@quorate/test-support/leftovers'
import { ip, type Lan } from '@quorate/test-support/net/lan'
import { until } from '@quorate/test-support/until'

/** Routes the traffic between `host` and `others` through `router`, which keeps all TCP for itself. */
export function routeThrough(lan: Lan, router: number, host: number, others: number[]): void {
  const on = (number: number, words: string) =>
    ip('-n', lan.namespaceOf(number), ...words.split(' '))
  const settings = ['ip_forward=1', 'conf.all.send_redirects=0', 'conf.eth0.send_redirects=0']
  for (const [name, value] of settings.map((one) => one.split('='))) {
    const file = `/proc/sys/net/ipv4/${name.replaceAll('.', '/')}`
    ip('netns', 'exec', lan.namespaceOf(router), 'sh', '-c', `echo ${value} > ${file}`)
  }
  on(router, 'rule add iif eth0 ipproto tcp lookup 100')
  on(router, 'route add local default dev lo table 100')
  for (const other of others) {
    on(host, `route add ${lan.addressOf(other)} via ${lan.addressOf(router)}`)
    on(other, `route add ${lan.addressOf(host)} via ${lan.addressOf(router)}`)
  }
}

/** Returns a function that ends the proxy with a signal. */
export async function startProxy(lan: Lan, router: number, port: number, idleMs = 600_000) {
  const folder = mkdtempSync(join(tmpdir(), 'quorate-proxy-'))
  const file = join(folder, 'haproxy.cfg')
  writeFileSync(
    file,
    `global
  maxconn 100
  nbthread 1
listen peers
  mode tcp
  bind 0.0.0.0:${port} transparent
  timeout connect 5s
  timeout client ${idleMs}
  timeout server ${idleMs}
  source 0.0.0.0 usesrc client
  server original 0.0.0.0
`,
  )
  const [program, ...words] = lan.enter(router)
  const proxy = spawn(program, [...words, 'haproxy', '-db', '-f', file], { stdio: 'inherit' })
  trackProcess(proxy)
  const exited = once(proxy, 'exit')
  const listeners = () => execFileSync(program, [...words, 'ss', '-Hltn'], { encoding: 'utf8' })
  await until(
    'HAProxy listens; .ci/install-programs installs it',
    () => listeners() !== '',
  ).finally(() => rmSync(folder, { recursive: true }))
  return async (signal: NodeJS.Signals = 'SIGKILL') => {
    proxy.kill(signal)
    await exited
  }
}
