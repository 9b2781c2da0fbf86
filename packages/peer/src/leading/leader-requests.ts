/** The running handlers of requests to `'leader'`, which end before the leader's work does. */
import { maxLeaderRequestWaitMs } from '@quorate/cluster'
import type { Clock } from '@quorate/kernel'

type Request = Pick<AbortController, 'abort'>

export class LeaderRequests {
  readonly #clock: Clock
  readonly #running = new Set<Request>()
  readonly #waits = new Set<() => void>()

  constructor(clock: Clock) {
    this.#clock = clock
  }

  add(request: Request): void {
    this.#running.add(request)
  }

  delete(request: Request): void {
    if (this.#running.delete(request) && this.#running.size === 0)
      for (const end of this.#waits) end()
  }

  abort(reason: unknown): void {
    for (const request of this.#running) {
      request.abort(reason)
      this.delete(request)
    }
  }

  /** Calls `next` when all have ended, or have had their time and are aborted. The result cancels. */
  finish(reason: unknown, next: () => void): (() => void) | undefined {
    if (this.#running.size === 0) return void next()
    const lateAt = this.#clock.now() + maxLeaderRequestWaitMs
    const cancelTimer = this.#clock.setTimer(lateAt, () => this.abort(reason))
    const cancel = () => {
      cancelTimer()
      this.#waits.delete(end)
    }
    const end = () => {
      cancel()
      next()
    }
    this.#waits.add(end)
    return cancel
  }
}
