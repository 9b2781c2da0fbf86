/** A simulated peer whose jobs have a wall clock that the test sets, and the process's timers. */
import { type Peer, realTime } from '@quorate/peer'
import type { PeerRun } from './cluster.ts'
import { overlaid } from './overridden-peer.ts'

export function onClock(
  { peer, process: { clock } }: Pick<PeerRun, 'peer' | 'process'>,
  dateNow: () => number,
  jobs: object = {},
): Peer {
  const time = Object.assign(Object.create(realTime), {
    dateNow,
    setTimeout(callback: () => void, ms: number) {
      const timer = { cancel: clock.setTimer(clock.now() + ms, callback), unref: () => timer }
      return timer
    },
    clearTimeout: (timer?: { cancel: () => void }) => timer?.cancel(),
  })
  return overlaid(peer, { jobs: overlaid(peer.jobs, { time, ...jobs }) })
}
