/** Asks the voters for their wall clocks, and finds the range in which their median lies. */
import type { PeerReport } from '@quorate/cluster'
import type { PeerId } from '@quorate/kernel'

export type ClockAnswer = Extract<PeerReport, { readonly clockOffsetMs: number }>

/** Offsets from this peer's wall clock. A majority is at or above `minMs`, and one at or below `maxMs`. */
export interface OffsetRange {
  readonly minMs: number
  readonly maxMs: number
  /** The answers that set `minMs` and `maxMs`. */
  readonly ends: readonly [ClockAnswer, ClockAnswer]
}

/** Resolves with undefined if the voter is not a live member. */
export type AskVoter = (voter: PeerId, signal: AbortSignal) => Promise<PeerReport | undefined>

/** A range this narrow ends the poll, so that a dead voter does not delay it. */
const narrowMs = 250

/** Resolves with undefined if no majority answers. Rejects if `ask` does. */
export async function pollClocks(
  voters: readonly PeerId[],
  ask: AskVoter,
): Promise<OffsetRange | undefined> {
  const majority = Math.floor(voters.length / 2) + 1
  const reports: PeerReport[] = []
  const isDecided = () => {
    const range = rangeOf(reports, majority)
    return range !== undefined && range.maxMs - range.minMs <= narrowMs
  }
  const decided = Promise.withResolvers<void>()
  const ended = new AbortController()
  const answers = voters.map(async (voter) => {
    const report = await ask(voter, ended.signal)
    if (report !== undefined) reports.push(report)
    if (isDecided()) decided.resolve()
  })
  await Promise.race([decided.promise, Promise.all(answers)]).finally(() => ended.abort(null))
  return rangeOf(reports, majority)
}

/** Each offset is known only to within half its round trip, which widens the range. */
function rangeOf(reports: readonly PeerReport[], majority: number): OffsetRange | undefined {
  const answered = reports.filter((one) => one.report !== undefined)
  const lowOf = (one: ClockAnswer) => one.clockOffsetMs - one.roundTripMs / 2
  const highOf = (one: ClockAnswer) => one.clockOffsetMs + one.roundTripMs / 2
  const low = answered.sort((a, b) => lowOf(b) - lowOf(a))[majority - 1]
  const high = answered.sort((a, b) => highOf(a) - highOf(b))[majority - 1]
  return low && high && { minMs: lowOf(low), maxMs: highOf(high), ends: [low, high] }
}
