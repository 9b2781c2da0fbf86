/**
 * Examines the cluster in rounds until the diagnosis stops changing. One round would mistake a lost
 * packet, an election or a peer that is just joining for a problem.
 */

import { LargestFolders, lookAtOutage } from '@quorate/inspect'
import type { Peer } from '@quorate/peer'
import { unlessAborted } from '@quorate/peer/internal'
import { pause } from '../deadline.ts'
import { nextHashIndex } from './checks/keys.ts'
import { hasQuorum } from './checks/voters.ts'
import { type CheckName, type Diagnosis, diagnose } from './diagnosis.ts'
import { type Examination, examine } from './examination.ts'

/** Longer than a peer's least time between two probes of its links. */
const pauseMs = 600

/** How many rounds in a row must agree. The second one has the result of the first one's probes. */
const agreeingRounds = { ok: 2, other: 4 }

/** After this long, the latest round counts. */
const maxMs = 10_000

export async function observe(
  peer: Peer,
  skipped: readonly CheckName[],
  signal: AbortSignal,
): Promise<{ diagnosis: Diagnosis; examination: Examination }> {
  const endsAt = performance.now() + maxMs
  const folders = new LargestFolders(peer)
  let previous = ''
  let agreeing = 0
  let examination: Examination | undefined
  let hashIndex = skipped.includes('keys') ? undefined : peer.inspect().log.appliedIndex || 1
  for (let round = 1; ; round++) {
    examination = await examine(peer, examination, hashIndex, signal)
    hashIndex &&= nextHashIndex(examination, hashIndex)
    const outage = hasQuorum(examination) ? undefined : await lookAtOutage(peer, signal)
    const largestFolders = await folders.find()
    const diagnosis = diagnose({ ...examination, outage, largestFolders }, skipped)
    const outline = outlineOf(diagnosis)
    agreeing = outline === previous ? agreeing + 1 : 1
    previous = outline
    const isPending = diagnosis.unchecked.some((gap) => gap.isPending)
    const needed = agreeingRounds[diagnosis.status === 'ok' ? 'ok' : 'other']
    const isLate = round >= agreeingRounds.ok && performance.now() >= endsAt
    if (isLate || (agreeing >= needed && !isPending)) return { diagnosis, examination }
    await unlessAborted(pause(pauseMs), signal)
  }
}

/** What was found, without the measurements, which differ in every round. */
function outlineOf({ problems, unchecked }: Diagnosis): string {
  return JSON.stringify([
    problems.map(({ check, peers }) => [check, peers]),
    unchecked.map(({ checks, peers }) => [checks, peers]),
  ])
}
