/** Keeps a peer writing while the tour injects faults, and checks that no write was lost. */
import { setTimeout as delay } from 'node:timers/promises'
import type { Fleet } from './fleet.ts'
import { agreedLeader, currentLeadership, type Leadership } from './leaders.ts'
import { NotObserved } from './not-observed.ts'
import type { Stage } from './step.ts'
import type { WorkerProcess } from './worker-process.ts'

/** How long the writer runs before the fault. */
const undisturbedMs = 200

/**
 * Prepares a fault of the leader: a follower writes, and with `recordsClaims` the leader records its
 * claims. A busy machine can cause an election meanwhile. The roles are then assigned again.
 */
export async function writeAtFollower(
  fleet: Fleet,
  { recordsClaims }: { readonly recordsClaims: boolean },
): Promise<Leadership & { readonly writer: WorkerProcess }> {
  for (;;) {
    const { leader, term, others } = await currentLeadership(fleet)
    if (recordsClaims) {
      await fleet.answer('the leader records its claims', leader.ask({ type: 'note-claims' }))
    }
    const writer = await startWriter(fleet, others)
    if (agreedLeader(fleet.running)?.term === term) return { leader, term, others, writer }
    await fleet.answer('the writer stops', writer.ask({ type: 'rest' }))
    await fleet.answer('the former leader stops recording', leader.ask({ type: 'claims' }))
  }
}

/** Makes one of these peers write continuously. Resolves once it has been writing for a while. */
async function startWriter(
  fleet: Fleet,
  candidates: readonly WorkerProcess[],
): Promise<WorkerProcess> {
  const writer = candidates[0]
  if (writer === undefined) throw new NotObserved('there is a peer that can write')
  await fleet.answer('a peer begins to write', writer.ask({ type: 'write' }))
  const first = writer.ask({ type: 'next-write', after: 0, laterThanTerm: 0 })
  await fleet.answer('a first write is acknowledged', first)
  await delay(undisturbedMs)
  return writer
}

/**
 * Every acknowledged write raised the version of its key by one. At another peer, the versions must
 * therefore add up to the number of acknowledged writes, plus at most the failed ones.
 */
export async function checkNothingLost(
  { fleet, screen }: Stage,
  writer: WorkerProcess,
  reader: WorkerProcess,
): Promise<void> {
  const { acknowledged, unknown } = await fleet.answer(
    'the writer stops',
    writer.ask({ type: 'rest' }),
  )
  const view = await fleet.answer('a peer returns its copy', reader.ask({ type: 'view' }))
  const kept = view.entries
    .filter(({ path }) => path.startsWith(`/tour/by-${writer.name}/`))
    .reduce((sum, { version }) => sum + version, 0)
  if (kept < acknowledged || kept > acknowledged + unknown) {
    const instead = `${reader.name} has ${kept} of ${acknowledged}, and ${unknown} have an unknown outcome`
    throw new NotObserved('every acknowledged write is applied exactly once', instead)
  }
  screen.checked(`${count(acknowledged)} acknowledged writes: none lost, none applied twice`)
}

export function count(number: number): string {
  return number.toLocaleString('en-US')
}
