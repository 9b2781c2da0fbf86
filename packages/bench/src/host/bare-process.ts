/**
 * The reference: a Node process that does nothing but send or acknowledge heartbeats, over plain
 * TCP and without a library.
 */
import { type AddressInfo, connect, createServer } from 'node:net'
import { report } from '@quorate/test-support/processes/parent'
import { idleUse } from './meters.ts'
import type { Message, Request } from './protocol.ts'

const host = '127.0.0.1'
/** About the size of an encrypted frame with a heartbeat. */
const heartbeat = Buffer.alloc(80)
const ignore = () => {}

const server = createServer({ noDelay: true }, (socket) => {
  socket.on('data', (bytes) => socket.write(bytes)).on('error', ignore)
})
server.listen(0, host, () => {
  report<Message>({ type: 'listening', port: (server.address() as AddressInfo).port })
})

process.on('message', async (request: Request) => {
  if (request.type === 'lead') lead(request.ports, request.heartbeatMs)
  else if (request.type === 'idle') {
    report<Message>({ type: 'idled', ...(await idleUse(request.forMs)) })
  }
})

function lead(ports: readonly number[], heartbeatMs: number): void {
  const sockets = ports.map((port) =>
    connect({ host, port, noDelay: true }).on('data', ignore).on('error', ignore),
  )
  setInterval(() => {
    for (const socket of sockets) socket.write(heartbeat)
  }, heartbeatMs)
}
