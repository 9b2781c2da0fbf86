/**
 * Finds out whether this kernel resets a connection when asked to. gVisor with host networking closes
 * it instead, so a live process that gave up a pair would send the signature.
 */
import { once } from 'node:events'
import { type AddressInfo, connect, createServer, type Socket } from 'node:net'
import { timeoutSignal } from '../time/real-time.ts'
import { resetLine } from './line.ts'

const timeoutMs = 10_000

let result: Promise<boolean> | undefined

/** Remembers the answer for this thread. A trial that gave none counts as failed, and is repeated. */
export function kernelResets(): Promise<boolean> {
  result ??= tryReset('127.0.0.1')
    .catch(() => tryReset('::1'))
    .catch(() => {
      result = undefined
      return false
    })
  return result
}

/** Rejects if the connection ends neither by a reset nor by a FIN. */
export async function tryReset(host: string, reset = resetLine): Promise<boolean> {
  const options = { signal: timeoutSignal(timeoutMs) }
  const sockets: Socket[] = []
  const keep = (socket: Socket) => {
    sockets.push(socket.unref().on('error', () => {}))
    return socket
  }
  const server = createServer({ allowHalfOpen: true }, keep).on('error', () => {})
  try {
    // Without `exclusive`, the workers of `node:cluster` would share one port.
    await once(server.listen({ host, port: 0, exclusive: true }).unref(), 'listening', options)
    const client = keep(connect((server.address() as AddressInfo).port, host))
    const [[accepted]] = (await Promise.all([
      once(server, 'connection', options),
      once(client, 'connect', options),
    ])) as [[Socket], unknown]
    if (accepted.remotePort !== client.localPort) throw new Error('another client has connected')
    reset(client)
    return await once(accepted.resume(), 'end', options).then(
      () => false,
      (error: NodeJS.ErrnoException) => error.code === 'ECONNRESET' || Promise.reject(error),
    )
  } finally {
    for (const socket of sockets) socket.destroy()
    server.close()
  }
}
