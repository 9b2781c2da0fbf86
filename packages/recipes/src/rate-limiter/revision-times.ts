/**
 * Records when a peer first saw each revision of the store, which gives a key's least age without
 * another peer's clock. All limiters with one window share a record, so it outlasts their issuers.
 *
 * Safety: rounding and forgetting only make a key seem younger.
 */
import type { RecipeState } from '../arguments.ts'
import { PeerCache } from '../peer/peer-cache.ts'
import type { Timing } from './timing.ts'

/** Together, these cover more than a window and the longest validity of a batch. */
const minStepMs = 50
const maxSteps = 512

/** The latest revision that was seen by each time, oldest first. */
const records = new PeerCache<Map<number, number>>()

/** Notes the copy's revision. The result gives a time by which a revision had been written. */
export function noteRevision(state: RecipeState, timing: Timing): (revision: number) => number {
  const { cluster, epoch, revision } = state.cursor
  const stepMs = Math.max(minStepMs, timing.spanMs)
  const record = records.get(state, `${cluster}/${epoch}/${stepMs}`, () => new Map())
  const now = Math.ceil(timing.now() / stepMs) * stepMs
  record.set(now, revision)
  if (record.size > maxSteps) record.delete(record.keys().next().value as number)
  return (wanted) => {
    for (const [at, seen] of record) if (seen >= wanted) return at
    return now
  }
}
