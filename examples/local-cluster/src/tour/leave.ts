/** All peers leave gracefully, so no timeout is needed. */
import { monotonicMs } from '../monotonic.ts'
import { latest } from './fleet.ts'
import { currentLeadership } from './leaders.ts'
import { NotObserved } from './not-observed.ts'
import type { Stage } from './step.ts'
import type { WorkerProcess } from './worker-process.ts'

export async function leave(stage: Stage): Promise<void> {
  const { fleet, screen } = stage
  const { others, leader } = await currentLeadership(fleet)
  // Stop the replacement first; it started last. It has no vote, so it could not close its session
  // if the voters exited before it was told to stop.
  const first = others.at(-1)
  const rest = others.slice(0, -1)
  if (first === undefined) throw new NotObserved('a follower is running that can leave')
  const staying = [leader, ...rest]
  screen.step('leave', 'Stop the peers gracefully. Each closes its session before it exits.')

  const since = stage.isSabotaged ? monotonicMs() : stop(first)
  const gone = await fleet.observe(
    "every watch reports that the stopped peer's key was deleted",
    () => latest(staying.map((peer) => peer.gone.get(first.name))),
  )
  screen.observed(gone - since, `${first.name} stops; every other watch reports its key deleted`)

  // Now stop all the others at once. Each of them keeps watching until it exits.
  const sinceAll = Math.min(...staying.map(stop))
  await fleet.observe(
    'all processes exit on their own',
    () => fleet.running.length === 0 || undefined,
  )
  // `stop()` limits its wait for the cluster, and a slow machine can reach that limit.
  const allGone = latest(staying.map((peer) => firstSight(staying, peer)))
  const together = `the other ${staying.length} stop together`
  if (allGone === undefined) screen.checked(`${together}; the last keys end with the cluster`)
  else screen.observed(allGone - sinceAll, `${together}; all keys are deleted`)
  const failed = [first, ...staying].filter(({ ended }) => ended?.code !== 0)
  if (failed.length > 0) {
    throw new NotObserved('all processes exit with code 0', failed.map(({ name }) => name).join())
  }
  screen.observed(monotonicMs() - sinceAll, 'all processes have exited on their own')
}

/** Tells a peer to stop, and returns the time of the request. */
function stop(worker: WorkerProcess): number {
  worker.mayEnd = true
  const at = monotonicMs()
  void worker.ask({ type: 'stop' })
  return at
}

/**
 * The earliest time at which a watch reported this peer's key deleted. Its own watch counts: the
 * leader closes its session after a transfer of leadership, and by then the others may have exited.
 */
function firstSight(watchers: readonly WorkerProcess[], peer: WorkerProcess): number | undefined {
  const sights = watchers.flatMap((watcher) => watcher.gone.get(peer.name) ?? [])
  return sights.length === 0 ? undefined : Math.min(...sights)
}
