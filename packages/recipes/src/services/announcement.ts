/**
 * Keeps one instance of a service listed while it is healthy. It lists the instance again in each
 * new session, and removes it while it is unhealthy. A shutdown withdraws it before the servers close.
 */
import { once } from 'node:events'
import { type AbortOptions, type Jobs, type Json, onAbort } from '@quorate/peer'
import { checkOptions } from '../arguments.ts'
import { releasedError, stoppedError } from '../errors.ts'
import { capacityRetryMs, isCapacityError, isRefusal } from '../keys/outcomes.ts'
import { unlessAborted } from '../waiting/abort.ts'
import { type Pause, pause as realPause } from '../waiting/pause.ts'
import { Health, type HealthOptions } from './health.ts'
import type { Listing, View } from './view.ts'

export class Announcement implements AsyncDisposable {
  readonly #view: View
  readonly #data: Json
  readonly #pause: Pause
  readonly #end = new AbortController()
  readonly #first = Promise.withResolvers<void>()
  readonly #kept: Promise<void>
  #listing: Listing | undefined

  constructor(view: View, data: Json, health: HealthOptions | undefined, pause = realPause) {
    this.#view = view
    this.#data = data
    this.#pause = pause
    const { signal } = this.#end
    const checks =
      health === undefined ? undefined : new Health(view.name, health, signal, view.peer)
    this.#first.promise.catch(() => {})
    // Watch for the stop even while unlisted, or an unhealthy instance would be checked for ever.
    const stopped = () => this.#over(stoppedError(undefined))
    view.ended(signal).then(stopped, () => {})
    this.#kept = this.#keep(async () => (await checks?.healthy()) ?? signal)
    if (view.peer?.jobs !== undefined) this.#withdrawAtShutdown(view.peer.jobs)
  }

  /** Whether this peer considers the instance listed. False while unhealthy or between sessions. */
  get isListed(): boolean {
    return this.#listing?.isHeld === true
  }

  /**
   * Aborts when the announcement ends for good: it is withdrawn (ERR_QUORATE_RELEASED), an operator
   * removed its key (ERR_QUORATE_FORCE_RELEASED), a shutdown began (ERR_QUORATE_DRAINING), or the
   * peer stopped (ERR_QUORATE_STOPPED).
   */
  get signal(): AbortSignal {
    return this.#end.signal
  }

  /** Resolves when the instance is first listed. An abort withdraws the announcement. */
  async listed(signal: AbortSignal | undefined): Promise<void> {
    try {
      await unlessAborted(this.#first.promise, signal)
    } catch (error) {
      this.#over(error)
      throw error
    }
  }

  /**
   * Resolves when the instance is unlisted. `signal` cancels only the wait, never the withdrawal.
   */
  async withdraw(options: AbortOptions = {}): Promise<void> {
    checkOptions(options)
    this.#over(releasedError('the announcement'))
    await unlessAborted(this.#kept, options.signal)
  }

  async [Symbol.asyncDispose](): Promise<void> {
    await this.withdraw()
  }

  #withdrawAtShutdown({ closing, withdrawals }: Jobs): void {
    const ignore = onAbort(closing, () => {
      this.#over(closing.reason)
      withdrawals.add(this.#kept)
    })
    void this.#kept.then(ignore)
  }

  #over(reason: unknown): void {
    this.#first.reject(reason)
    this.#end.abort(reason)
  }

  async #keep(healthy: () => Promise<AbortSignal>): Promise<void> {
    try {
      while (!this.#end.signal.aborted) await this.#listWhile(await healthy())
    } catch (error) {
      this.#over(error)
    }
  }

  /** Lists the instance repeatedly, because a listing may end before the healthy phase does. */
  async #listWhile(phase: AbortSignal): Promise<void> {
    while (!phase.aborted) {
      const listing = await this.#list(phase)
      if (listing === undefined) return
      this.#listing = listing
      this.#first.resolve()
      const ended = AbortSignal.any([listing.signal, phase])
      if (!ended.aborted) await once(ended, 'abort')
      await listing.release()
      const { reason } = listing.signal
      if (isRefusal(reason, 'ERR_QUORATE_FORCE_RELEASED')) throw reason
    }
  }

  /**
   * Returns undefined if the phase ends first. After the first listing no caller is waiting, so a
   * transient refusal, most likely just after a session ends, is retried and does not silently end
   * the announcement.
   */
  async #list(phase: AbortSignal): Promise<Listing | undefined> {
    while (!phase.aborted) {
      try {
        return await this.#view.list(this.#data, phase)
      } catch (error) {
        if (phase.aborted) return undefined
        // The data was valid before, so an option error means that other metadata has used its
        // space.
        const mayPass = isCapacityError(error) || isRefusal(error, 'ERR_QUORATE_OPTION')
        if (this.#listing === undefined || !mayPass) throw error
      }
      await this.#pause(capacityRetryMs, phase)
    }
    return undefined
  }
}
