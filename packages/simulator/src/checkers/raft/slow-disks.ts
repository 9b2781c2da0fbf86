/**
 * Liveness (V1) on slow disks: with any sync time below the hung-disk limit, a cluster elects a
 * leader and completes a write at every peer. The bounds grow with the sync time, because every
 * vote and every commit waits for a sync.
 */
import { bounds } from '../../faults/plan.ts'
import type { ProcessRun } from '../../process-run.ts'
import type { Simulation } from '../../simulation.ts'
import type { Write } from '../../workload/history.ts'
import type { Workload } from '../../workload/workload.ts'
import { isComplete } from './liveness.ts'

/** A ballot takes two writes in sequence, and each may wait behind another. Allows three ballots. */
const syncsPerElection = 12
/** Three commits of two syncs each (first entry, session, write), and as many for a retry. */
const syncsPerWrite = 12
const stepMs = 50

/** Slows the disks of a healthy cluster, crashes its leader, and reports if it does not recover. */
export function checkSlowDisks(simulation: Simulation, workload: Workload, syncMs: number): void {
  const { world, peers, trace } = simulation
  const leader = simulation.leader()
  if (leader === undefined || simulation.broken !== undefined) return
  const slowShare = world.pick([1, 0.6])
  trace.note('world', 'slow-disks', () => `up to ${syncMs.toFixed(0)} ms a sync`)
  simulation.count('all-disks-slow')
  for (const peer of peers) {
    if (world.chance(slowShare)) peer.diskLatencyMs = [0.8 * syncMs, syncMs]
  }
  leader.crash()
  // The majority may need this voter, because other voters can still be down.
  world.after(world.between(0, 1_000), () => leader.start())

  const within = (limitMs: number, what: string, isDone: () => boolean): boolean => {
    if (simulation.until(isDone, limitMs, stepMs)) return true
    const times = `${limitMs.toFixed(0)} ms with syncs of ${syncMs.toFixed(0)} ms`
    simulation.report('V1', `no ${what} within ${times}`)
    return false
  }
  const hasLeader = () => simulation.leader() !== undefined
  if (!within(bounds.operationMs + syncsPerElection * syncMs, 'leader', hasLeader)) return

  const writes = new Map<ProcessRun, Write>()
  const hasWritten = (run: ProcessRun): boolean => {
    const write = writes.get(run)
    if (write !== undefined && write.result === undefined) return false
    if (write !== undefined && isComplete(write)) return true
    // A write fails if its session expired during the election, so the peer submits another.
    const path = `/v/${run.name}`
    writes.set(
      run,
      workload.application(run).write((value) => ({ type: 'set', path, value })),
    )
    return false
  }
  const haveAllWritten = () => simulation.runs().map(hasWritten).every(Boolean)
  within(bounds.operationMs + syncsPerWrite * syncMs, 'write at every peer', haveAllWritten)
}
