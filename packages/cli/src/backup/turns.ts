/**
 * Runs work that grows with the number of keys. The command's peer runs in the same thread, and loses
 * its session if it cannot answer for a few seconds.
 */
import { setImmediate } from 'node:timers/promises'
import type { Sliced } from '@quorate/replicated-state'

/** This many take about 10 ms. */
const keysPerTurn = 4_096

/** Lets the event loop run between the slices. @throws the signal's reason */
export async function inTurns<T>(work: Sliced<T>, signal: AbortSignal | undefined): Promise<T> {
  for (let keys = 0; ;) {
    const slice = work.next()
    if (slice.done === true) return slice.value
    keys += slice.value
    if (keys < keysPerTurn) continue
    keys = 0
    await setImmediate()
    signal?.throwIfAborted()
  }
}

export function* filtered<T>(items: Iterable<T>, isKept: (item: T) => boolean): Sliced<T[]> {
  const kept: T[] = []
  for (const item of items) {
    if (isKept(item)) kept.push(item)
    yield 1
  }
  return kept
}

export function* byPath<T extends { readonly path: string }>(
  keys: Iterable<T>,
): Sliced<Map<string, T>> {
  const map = new Map<string, T>()
  for (const key of keys) {
    map.set(key.path, key)
    yield 1
  }
  return map
}
