/** Fake clocks and timers, as an application's tests install them. They never fire by themselves. */
import { performance } from 'node:perf_hooks'
import { mock } from 'node:test'
import timers from 'node:timers'
import timerPromises from 'node:timers/promises'

export interface Fakes {
  readonly advance: (ms: number) => void
  readonly remove: () => void
  /** The name and the caller of each fake that was called, where the fakes record that. */
  readonly calls: ReadonlySet<string>
}

export const fakes = { 'node:test': nodeTestFakes, 'fake-timers': fakeTimersFakes }

function nodeTestFakes(): Fakes {
  mock.timers.enable()
  return {
    advance: (ms) => mock.timers.tick(ms),
    remove: () => mock.timers.reset(),
    calls: new Set(),
  }
}

/** Replaces what `@sinonjs/fake-timers` 15 replaces, and marks the fakes in the same way. */
function fakeTimersFakes(): Fakes {
  const calls = new Set<string>()
  const restores: (() => void)[] = []
  const clock: Record<string, unknown> = { _hrtime: process.hrtime, _nextTick: process.nextTick }
  let nowMs = 0

  const recording = (name: string, result: () => unknown, real?: CallableFunction) => {
    const fake = (...args: unknown[]) => {
      const caller = new Error().stack?.split('\n')[2] ?? ''
      // As under Jest, which fakes a copy of `process`, Node's own modules are not affected.
      if (real !== undefined && /[ (]node:/.test(caller)) return real(...args)
      calls.add(`${name} ${caller.trim()}`)
      return result()
    }
    return Object.assign(Object.defineProperty(fake, 'name', { value: name }), { clock })
  }
  const replace = (owner: object, name: string, value: unknown) => {
    const before = Object.getOwnPropertyDescriptor(owner, name)
    Object.defineProperty(owner, name, { value, configurable: true, writable: true })
    restores.push(() =>
      before ? Object.defineProperty(owner, name, before) : Reflect.deleteProperty(owner, name),
    )
  }
  const fake = (owner: object, name: string, result: () => unknown) => {
    const real = Reflect.get(owner, name).bind(owner)
    replace(owner, name, recording(name, result, real))
  }

  const timer = { ref: () => timer, unref: () => timer, refresh: () => timer }
  for (const kind of ['Timeout', 'Interval', 'Immediate']) {
    for (const owner of [globalThis, timers]) {
      fake(owner, `set${kind}`, () => timer)
      fake(owner, `clear${kind}`, () => {})
    }
    fake(timerPromises, `set${kind}`, () => new Promise(() => {}))
  }
  fake(globalThis, 'queueMicrotask', () => {})
  fake(process, 'nextTick', () => {})
  fake(Date, 'now', () => nowMs)
  fake(performance, 'now', () => nowMs)
  replace(globalThis, 'performance', { now: performance.now })
  const bigint = recording('bigint', () => BigInt(nowMs) * 1_000_000n)
  const hrtime = recording('hrtime', () => [0, 0], process.hrtime)
  replace(process, 'hrtime', Object.assign(hrtime, { bigint }))

  return {
    advance: (ms) => {
      nowMs += ms
    },
    remove: () => {
      for (const restore of restores.reverse()) restore()
    },
    calls,
  }
}
