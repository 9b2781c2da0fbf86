/** A proxy that keeps one connection to each replica. It tries another only if a connection is refused. */
import { once } from 'node:events'
import { Agent, createServer, request } from 'node:http'

export async function keepAliveProxy() {
  const agent = new Agent({ keepAlive: true, maxSockets: 1 })
  const ports = new Set<number>()
  let turn = 0
  const server = createServer(function forward(incoming, response) {
    const { method, url: path, headers } = incoming
    const port = [...ports][turn++ % ports.size]
    if (port === undefined) return void response.writeHead(502).end('no replica')
    request({ host: '127.0.0.1', port, method, path, headers, agent }, (answer) => {
      answer.on('error', () => response.destroy()).pipe(response.writeHead(answer.statusCode))
    })
      .on('error', (error: NodeJS.ErrnoException) => {
        if (response.headersSent) return void response.destroy()
        if (error.code !== 'ECONNREFUSED') return void response.writeHead(502).end(error.code)
        ports.delete(port)
        forward(incoming, response)
      })
      .end()
  })
  await once(server.listen(0, '127.0.0.1'), 'listening')
  return {
    url: `http://127.0.0.1:${Object(server.address()).port}`,
    /** The replicas that get requests. */
    ports,
    [Symbol.dispose]() {
      agent.destroy()
      server.close().closeAllConnections()
    },
  }
}
