/**
 * Keeps a schedule off a peer whose wall clock disagrees with the majority's, because the job itself
 * may read that clock. The scheduler leaves the election, so that the balancer cannot choose it. If
 * no other peer has the schedule, it leads anyway, by the majority's clock.
 */
import { unlessAborted } from '../waiting/abort.ts'
import { Waiter } from '../waiting/waiter.ts'
import { candidatesOf, type ScheduleCandidate } from './candidates.ts'
import type { ScheduleContext } from './context.ts'

/** Whether this peer's clock is wrong, and another peer can take the schedule over. */
export function shouldGiveWay(context: ScheduleContext): boolean {
  return context.dueClock.isOwnWrong && rivalsOf(context).length > 0
}

/**
 * Waits until the scheduler may campaign again, or is leaving. It needs no timer, because it checks
 * the clock whenever an occurrence runs or the candidates change.
 */
export async function standAside(context: ScheduleContext): Promise<void> {
  const { peer, keys, dueClock, leaving: signal } = context
  const waiter = new Waiter({ state: peer.state, signal })
  while (!signal.aborted && !waiter.hasPeerStopped) {
    const comparing = dueClock.isOwnWrong ? dueClock.confirm() : dueClock.settle()
    if (comparing !== undefined) await unlessAborted(comparing, signal).catch(() => {})
    if (!shouldGiveWay(context)) return
    await waiter.wait({ paths: [keys.election, keys.record] })
  }
}

function rivalsOf({ peer, keys }: ScheduleContext): ScheduleCandidate[] {
  return candidatesOf(peer.state.local, keys).filter((one) => one.peer !== peer.id)
}
