/** Counts frames, and the time from the arrival of a request to its reply. */
export class Traffic {
  received = 0
  sent = 0
  #answered = 0
  #totalMs = 0
  #minMs = 0
  #maxMs = 0

  /** In milliseconds, and 0 before the first reply. As in ZooKeeper, only the mean has a fraction. */
  get latency(): { min: number; avg: string; max: number } {
    const avg = (this.#totalMs / Math.max(1, this.#answered)).toFixed(4)
    return { min: Math.floor(this.#minMs), avg, max: Math.ceil(this.#maxMs) }
  }

  onAnswered(latencyMs: number): void {
    this.sent++
    this.#minMs = this.#answered++ === 0 ? latencyMs : Math.min(this.#minMs, latencyMs)
    this.#maxMs = Math.max(this.#maxMs, latencyMs)
    this.#totalMs += latencyMs
  }
}
