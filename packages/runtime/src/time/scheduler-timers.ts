/**
 * Real timers for a process that had installed fake ones before it loaded Quorate.
 *
 * They are built on the `Scheduler` class of `node:timers/promises`, whose methods call Node's own
 * timers directly. `node:test` replaces `wait` on the instance only. These timers cost more than the
 * ordinary ones, and offer only what Quorate and its bundled libraries use.
 */

import type timers from 'node:timers'
import type timerPromises from 'node:timers/promises'
import { scheduler } from 'node:timers/promises'
import { performanceNow as now } from './performance-now.ts'

interface WaitOptions {
  readonly signal?: AbortSignal | undefined
  readonly ref?: boolean
}

/** Bun's scheduler is a plain object. */
const prototype = Object.getPrototypeOf(scheduler)
const methods = ('wait' in prototype ? prototype : scheduler) as {
  wait: (ms: number, options?: WaitOptions) => Promise<void>
  yield: () => Promise<void>
}
const wait = methods.wait.bind(scheduler)
const nextTurn = methods.yield.bind(scheduler)

class Timer {
  readonly #callback: () => void
  readonly #delayMs: number
  readonly #repeats: boolean
  #dueAt = 0
  #hasRef = true
  /** Undefined after the timer has fired or was closed. */
  #waiting: AbortController | undefined

  constructor(callback: () => void, delayMs: number, repeats: boolean) {
    this.#callback = callback
    this.#delayMs = delayMs
    this.#repeats = repeats
    this.refresh()
  }

  refresh(): this {
    this.#dueAt = now() + this.#delayMs
    this.#wait()
    return this
  }

  ref(): this {
    return this.#setRef(true)
  }

  unref(): this {
    return this.#setRef(false)
  }

  close(): void {
    this.#waiting?.abort()
    this.#waiting = undefined
  }

  /** A wait cannot change its `ref` option, so a new one replaces it. */
  #setRef(hasRef: boolean): this {
    this.#hasRef = hasRef
    if (this.#waiting !== undefined) this.#wait()
    return this
  }

  #wait(): void {
    this.close()
    const waiting = new AbortController()
    this.#waiting = waiting
    const remainingMs = Math.max(Math.ceil(this.#dueAt - now()), 1)
    const fire = () => {
      if (this.#waiting !== waiting) return
      this.#waiting = undefined
      if (this.#repeats) this.refresh()
      this.#callback()
    }
    wait(remainingMs, { signal: waiting.signal, ref: this.#hasRef }).then(fire, () => {})
  }
}

type Callback = (...args: unknown[]) => void

const setter =
  (repeats: boolean) =>
  (callback: Callback, delayMs = 0, ...args: unknown[]) =>
    new Timer(() => callback(...args), delayMs, repeats)

const clear = (timer?: { close?: () => void } | null) => timer?.close?.()

type SchedulerTimers = Pick<
  typeof timers,
  'setTimeout' | 'clearTimeout' | 'setInterval' | 'clearInterval' | 'setImmediate'
> & { readonly promises: Pick<typeof timerPromises, 'setTimeout' | 'setImmediate'> }

export const schedulerTimers = {
  setTimeout: setter(false),
  clearTimeout: clear,
  setInterval: setter(true),
  clearInterval: clear,
  setImmediate: (callback: Callback, ...args: unknown[]) =>
    void nextTurn().then(() => callback(...args)),
  promises: {
    setTimeout: (ms: number, value: unknown, options?: WaitOptions) =>
      wait(ms, options).then(() => value),
    setImmediate: (value: unknown) => nextTurn().then(() => value),
  },
} as unknown as SchedulerTimers
