/** Follows the copy of the store to the command's peer, and shows it once it takes noticeable time. */
import type { Peer } from '@quorate/peer'
import { internalsOf } from '@quorate/peer/internal'
import type { CopyProgress } from '@quorate/replicated-state'
import type { Output } from '../terminal/output.ts'
import { shownBytes } from '../terminal/text.ts'

/** A shorter copy is not shown. */
export const noticeableMs = 1_000

export function copyProgressOf(peer: Peer): CopyProgress | undefined {
  return internalsOf(peer)?.copies.own().copyProgress
}

export function copyText({ phase, done, total }: CopyProgress): string {
  const share = `${Math.floor((100 * done) / Math.max(1, total))}%`
  if (phase === 'loading') return `Loading the store: ${share}`
  if (phase === 'replaying') return `Copying the store: ${done} of ${total} log entries (${share})`
  return `Copying the store: ${shownBytes(done)} of ${shownBytes(total)} (${share})`
}

/** Returns a function that shows how many bytes have arrived, for a copy of unknown size. */
export function byteMeter(output: Output): (bytes: number) => void {
  const shownFrom = performance.now() + noticeableMs
  return (bytes) => {
    if (performance.now() >= shownFrom)
      output.progressLine(`Copying the store: ${shownBytes(bytes)}`)
  }
}

export class CopyMeter {
  /** When the copy last got further. */
  advancedAt = Number.NEGATIVE_INFINITY
  readonly #output: Pick<Output, 'progressLine' | 'isProgressInPlace'>
  #startedAt: number | undefined
  /** By phase and size. A copy that fails and starts again is no progress until it gets further. */
  readonly #furthest = new Map<string, number>()

  constructor(output: Pick<Output, 'progressLine' | 'isProgressInPlace'>) {
    this.#output = output
  }

  /** Call it repeatedly while the peer has a leader and no session. */
  update(progress: CopyProgress | undefined, now: number): void {
    this.#startedAt ??= now
    if (progress !== undefined) this.#record(progress, now)
    if (now - this.#startedAt < noticeableMs) return
    if (progress !== undefined) this.#output.progressLine(copyText(progress))
    else if (this.#furthest.size === 0 && this.#output.isProgressInPlace) {
      this.#output.progressLine('Waiting for the leader to send the store')
    }
  }

  #record({ phase, done, total }: CopyProgress, now: number): void {
    const key = `${phase} ${total}`
    if (done <= (this.#furthest.get(key) ?? 0)) return
    this.#furthest.set(key, done)
    this.advancedAt = now
  }
}
