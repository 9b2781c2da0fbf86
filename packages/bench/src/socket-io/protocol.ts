/** What the benchmark of Socket.IO adapters asks of a replica, and what all replicas do. */
import { createServer } from 'node:http'
import type { AddressInfo } from 'node:net'
import { setTimeout as sleep } from 'node:timers/promises'
import { monotonicMs } from '@quorate/test-support/monotonic'
import type { Server } from 'socket.io'

export type Request = { readonly type: 'emit'; readonly count: number }
export type Message = { readonly type: 'ready'; readonly port: number }

/** With the time, an event has about 200 bytes. */
const text = 'x'.repeat(170)

export async function serve(io: Server, size: number): Promise<void> {
  process.on('disconnect', () => process.exit(0))
  process.on('message', async ({ count }: Request) => {
    for (let sent = 1; sent <= count; sent++) {
      io.emit('line', { at: monotonicMs(), text })
      if (sent % 256 === 0) await new Promise(setImmediate)
    }
  })
  while ((await io.sockets.adapter.serverCount()) < size) await sleep(50)
  const server = createServer()
  io.attach(server)
  server.listen(0, '127.0.0.1', () =>
    process.send?.({ type: 'ready', port: (server.address() as AddressInfo).port }),
  )
}
