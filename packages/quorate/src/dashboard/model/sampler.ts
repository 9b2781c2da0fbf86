/**
 * Samples the write rate and the latency for the charts.
 *
 * The latency is that of a linearizable read. It takes the path of a write to the leader and to a
 * majority, without the disks, and it changes nothing. A peer that only serves the dashboard has no
 * writes of its own to time.
 */
import { performance } from 'node:perf_hooks'
import type { Peer } from '../../peer.ts'
import { type RealTimer, realTime } from '../../real-time.ts'
import type { Sample } from '../protocol.ts'

const intervalMs = 1_000
const maxSamples = 120

/** Reads are timed only for this long after a browser last asked, so an idle dashboard sends nothing. */
const watchedForMs = intervalMs * maxSamples

export class Sampler {
  readonly #peer: Peer
  readonly #samples: Sample[] = []
  readonly #stopped = new AbortController()
  #last: ReturnType<typeof positionOf>
  #timer: RealTimer | undefined
  #watchedUntil = Number.NEGATIVE_INFINITY
  #isTiming = false
  #readMs: number | undefined

  constructor(peer: Peer) {
    this.#peer = peer
    this.#last = positionOf(peer)
    this.#schedule()
  }

  /** Returns the samples, oldest first, and notes that a browser is watching. */
  read(): readonly Sample[] {
    this.#watchedUntil = performance.now() + watchedForMs
    return this.#samples
  }

  stop(): void {
    realTime.clearTimeout(this.#timer)
    this.#stopped.abort()
  }

  #schedule(): void {
    this.#timer = realTime.setTimeout(() => this.#sample(), intervalMs).unref()
  }

  #sample(): void {
    if (this.#peer.state.session.status === 'closed') return
    const [last, now] = [this.#last, positionOf(this.#peer)]
    // Catching up with the cluster's earlier writes is not a burst of writes.
    const writes = last.hasSession ? Math.max(0, now.revision - last.revision) : 0
    const writeRate = (writes * 1_000) / Math.max(1, now.at - last.at)
    this.#samples.push({ at: realTime.dateNow(), writeRate, readMs: this.#readMs })
    if (this.#samples.length > maxSamples) this.#samples.shift()
    this.#last = now
    this.#readMs = undefined
    if (now.at < this.#watchedUntil && !this.#isTiming) void this.#timeRead()
    this.#schedule()
  }

  async #timeRead(): Promise<void> {
    this.#isTiming = true
    const startedAt = performance.now()
    try {
      await this.#peer.state.sync({ signal: this.#stopped.signal })
      this.#readMs = performance.now() - startedAt
    } catch {
      // A refused read leaves a gap in the chart.
    } finally {
      this.#isTiming = false
    }
  }
}

function positionOf({ state }: Peer) {
  return { at: performance.now(), revision: state.cursor.revision, hasSession: state.session.isHeld }
}
