/**
 * Node's real clocks and timers, whatever fakes the application's tests install.
 *
 * A peer cannot run on fake time. Its leases and sessions are promises to other processes, whose
 * clocks keep running, and a timer that was set on a fake is lost when the fake is removed. So code
 * that needs time imports it from here and never uses the globals.
 *
 * `node:test` and `@sinonjs/fake-timers` (which Jest and Vitest use) replace the globals and the
 * exports of `node:timers` and `node:timers/promises`. Each function is therefore taken once, when
 * this module loads. If a fake is installed already, an equivalent that they leave alone is used.
 */
import timers from 'node:timers'
import timerPromises from 'node:timers/promises'
import { runInNewContext } from 'node:vm'
import { schedulerTimers } from './scheduler-timers.ts'

export { performanceNow } from './performance-now.ts'

/** The real `Date.now()`. */
export const dateNow: () => number = realDateNow()

/** The real `process.hrtime.bigint()`. */
export const hrtimeNs: () => bigint = unwrapped(process.hrtime, 'hrtime').bigint

// The build replaces the expression `process.nextTick` with a promise, which runs in another order.
// An import of `node:process` would open the standard input.
const { nextTick: currentNextTick } = process

/** The real `process.nextTick`. */
export const nextTick: (callback: () => void) => void = unwrapped(currentNextTick, 'nextTick')

const realTimers = areReal(timers, [
  'setTimeout',
  'clearTimeout',
  'setInterval',
  'clearInterval',
  'setImmediate',
])
  ? timers
  : schedulerTimers

const realPromises = areReal(timerPromises, ['setTimeout', 'setImmediate'])
  ? timerPromises
  : schedulerTimers.promises

// Do not destructure these exports. In the built package, this module assigns them on first use.
// Turbopack overlooks an assignment by destructuring, and exports `undefined`.
export const setTimeout = realTimers.setTimeout
export const clearTimeout = realTimers.clearTimeout
export const setInterval = realTimers.setInterval
export const clearInterval = realTimers.clearInterval
export const setImmediate = realTimers.setImmediate

/** The real `setTimeout` of `node:timers/promises`. */
export const delay = realPromises.setTimeout

/** The real `setImmediate` of `node:timers/promises`. */
export const nextTurn = realPromises.setImmediate

const resolved = Promise.resolve()

/** Like the global function. No library fakes promises, which also cost less. */
export function queueMicrotask(callback: () => void): void {
  void resolved.then(callback)
}

/** Like `AbortSignal.timeout(ms)`, which `node:test` fakes. It does not keep the process alive. */
export function timeoutSignal(ms: number): AbortSignal {
  return realTimeoutSignal === undefined ? timeoutSignalOnTimer(ms) : realTimeoutSignal(ms)
}

const { timeout } = AbortSignal
const realTimeoutSignal = areReal({ timeout }, ['timeout']) ? timeout.bind(AbortSignal) : undefined

function timeoutSignalOnTimer(ms: number): AbortSignal {
  const controller = new AbortController()
  const abort = () =>
    controller.abort(new DOMException('The operation was aborted due to timeout', 'TimeoutError'))
  setTimeout(abort, ms).unref()
  return controller.signal
}

/** The fakes of `node:test` have other names, and those of fake-timers have a `clock` property. */
function areReal<Name extends string>(
  owner: Record<NoInfer<Name>, CallableFunction>,
  names: readonly Name[],
): boolean {
  return names.every((name) => owner[name].name === name && !('clock' in owner[name]))
}

/** A new V8 context has a `Date` of its own. It costs memory, so it is made only when needed. */
function realDateNow(): () => number {
  const { now } = Date
  const isNative = Function.prototype.toString.call(now) === 'function now() { [native code] }'
  return isNative ? now : runInNewContext('Date.now')
}

/** A fake of fake-timers keeps the function that it replaced in `clock._name`. */
function unwrapped<T extends object>(candidate: T, name: string): T {
  const replaced = (candidate as { clock?: Record<string, T> }).clock?.[`_${name}`]
  return replaced === undefined ? candidate : unwrapped(replaced, name)
}
