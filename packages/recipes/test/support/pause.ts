/** A recipe's `Pause` on the clock of a simulated process. */
import type { Pause } from '../../src/waiting/pause.ts'
import type { Member } from './cluster.ts'

type PeerRun = Pick<NonNullable<Member['run']>, 'process'>

export function pauseIn({ process: { clock } }: PeerRun): Pause {
  return (ms, signal) =>
    new Promise((resolve) => {
      const cancel = clock.setTimer(clock.now() + ms, resolve)
      const end = () => {
        cancel()
        resolve()
      }
      signal?.addEventListener('abort', end, { once: true })
    })
}
