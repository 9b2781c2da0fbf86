/**
 * Makes a test cluster repeat exactly. Its clocks usually follow real time, and its ids and random
 * choices come from `node:crypto`, so each run would be another history.
 */
import crypto from 'node:crypto'
import { syncBuiltinESMExports } from 'node:module'
import { realTime } from '@quorate/peer'
import { ClusterClock } from '@quorate/testing/internal'

/** Call this before the cluster starts. Returns a function that restores the originals. */
export function makeDeterministic(seed) {
  const restores = [
    replace(crypto, seededCrypto(generator(seed))),
    replace(ClusterClock.prototype, skippingClock()),
    replace(realTime, { dateNow: () => 1_800_000_000_000 }),
  ]
  syncBuiltinESMExports()
  return () => {
    for (const restore of restores) restore()
    syncBuiltinESMExports()
  }
}

/** Returns numbers from 0 to below 1, by the multiplier of Park and Miller. */
export function generator(seed) {
  let state = 1 + seed * 7_919
  const next = () => {
    state = (state * 48_271) % 2_147_483_647
    return state / 2_147_483_647
  }
  next()
  return next
}

function replace(target, members) {
  const originals = Object.fromEntries(Object.keys(members).map((key) => [key, target[key]]))
  Object.assign(target, members)
  return () => Object.assign(target, originals)
}

function seededCrypto(random) {
  const randomInt = (first, last) =>
    last === undefined ? randomInt(0, first) : first + Math.floor(random() * (last - first))
  const randomBytes = (length) => Buffer.from(Array.from({ length }, () => randomInt(256)))
  return { randomInt, randomBytes, randomUUID: () => randomBytes(18).toString('hex') }
}

/** Only a skip moves this clock. */
function skippingClock() {
  let now = 1_000
  let timers = []
  return {
    now: () => now,
    setTimer(at, callback) {
      const timer = { at, callback }
      timers.splice(timers.findLastIndex((other) => other.at <= at) + 1, 0, timer)
      return () => (timers = timers.filter((other) => other !== timer))
    },
    skip(mostMs) {
      const ms = Math.max(Math.min(mostMs, (timers[0]?.at ?? Infinity) - now), 0)
      now = ms < mostMs ? Math.max(now, timers[0].at) : now + ms
      for (const timer of timers.filter(({ at }) => at <= now)) {
        if (!timers.includes(timer)) continue
        timers.splice(timers.indexOf(timer), 1)
        timer.callback()
      }
      return ms
    },
  }
}
