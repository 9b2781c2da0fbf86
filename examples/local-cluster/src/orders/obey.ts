/** Runs the tour's commands in this worker. An ordinary peer needs none of this. */
import { readSync } from 'node:fs'
import { setTimeout as delay } from 'node:timers/promises'
import { isDeepStrictEqual } from 'node:util'
import type { Peer } from 'quorate'
import { type Answers, type Asked, type Order, wakePipe } from '../messages.ts'
import { monotonicMs } from '../monotonic.ts'
import { ClaimsLog } from './claims.ts'
import { send } from './events.ts'
import { view } from './view.ts'
import { Writer } from './writer.ts'

export function obey(peer: Peer): void {
  const writer = new Writer(peer)
  const claims = new ClaimsLog(peer)

  const obeyOne = async (order: Order): Promise<Answers[Order['type']]> => {
    switch (order.type) {
      case 'write':
        return writer.start()
      case 'next-write':
        return await writer.next(order.after, order.laterThanTerm)
      case 'rest':
        return await writer.stop()
      case 'view':
        return await view(peer)
      case 'members':
        return await untilAlive(peer, order.names)
      case 'note-claims':
        return claims.start()
      case 'claims':
        return claims.stop()
      case 'guard':
        return guard(order.pid)
      case 'block':
        return block()
      case 'stop':
        await peer.stop()
        return undefined
    }
  }

  process.on('message', async ({ number, order }: Asked) => {
    try {
      const answer = await obeyOne(order)
      send({ at: monotonicMs(), answerTo: number, answer })
    } catch (error) {
      send({ at: monotonicMs(), answerTo: number, error: String(error) })
    }
    // Only the channel keeps this process alive now. It exits unless the peer leaked a handle.
    if (order.type === 'stop') process.channel?.unref()
  })
}

/** On a busy machine, a live member can be suspected for a moment. */
async function untilAlive(peer: Peer, names: readonly string[]): Promise<undefined> {
  const alive = (): string[] =>
    peer.members.list().flatMap(({ name, status }) => (status === 'alive' ? name : []))
  while (!isDeepStrictEqual(alive().sort(), names)) await delay(50)
}

/** Runs nothing, not even a timer, until a byte arrives or the tour's end closes the pipe. */
function block(): undefined {
  readSync(wakePipe, new Uint8Array(1))
}

/** A paused process cannot notice that its parent has exited, so this worker resumes it. */
function guard(pid: number): undefined {
  process.prependOnceListener('disconnect', () => {
    try {
      process.kill(pid, 'SIGCONT')
    } catch {
      // The process has already exited.
    }
  })
}
