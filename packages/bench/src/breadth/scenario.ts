/** What a scenario is, and what its steps use. All three peers play it, and meet at each step. */
import { setTimeout as sleep } from 'node:timers/promises'
import type { Peer, PeerOptions } from 'quorate'

/** `app` and `other` start as followers. */
export type Role = 'leader' | 'app' | 'other'

/** A function alone runs at `app`. */
export type Work = (() => unknown) | Partial<Record<Role | 'all', () => unknown>>

/** What a step's own child processes have used. */
export class Usage {
  cpuMs = 0
  stallMs = 0
}

export interface Stage {
  readonly peer: Peer
  readonly options: PeerOptions
  /** The size: the scenario's own, or ten times that. */
  readonly n: number
  /** Differs between the rounds, which share one cluster. */
  readonly id: string
  readonly directory: string
  /** Loads a library that the benchmarks depend on. */
  readonly require: NodeJS.Require
  /** The step adds to this. */
  readonly children: Usage
  /** Measures work that the larger size multiplies by `growth`: 10, or 1 if the size is a background. */
  readonly step: (label: string, growth: 1 | 10, work: Work, maxStallMs?: number) => Promise<void>
  /** Does work that is not measured. */
  readonly prepare: (work: Work) => Promise<void>
}

export interface Scenario {
  readonly name: string
  readonly size: number
  readonly unit: string
  readonly options?: Partial<PeerOptions>
  readonly play: (stage: Stage) => Promise<void>
}

export function times<T>(count: number, make: (i: number) => T): T[] {
  return Array.from({ length: count }, (_, i) => make(i))
}

/** Calls `call(i)` for each `i` below `count`, with `width` calls in flight. */
export async function each(count: number, call: (i: number) => unknown, width = 250) {
  let next = 0
  const lane = async () => {
    while (next < count) await call(next++)
  }
  await Promise.all(times(Math.min(width, count), lane))
}

export async function until(isDone: () => boolean | Promise<boolean>) {
  while (!(await isDone())) await sleep(20)
}

/** Resolves once the store has not changed for a second. */
export async function untilQuiet({ state }: Peer) {
  for (let last = -1; last !== state.cursor.revision; await sleep(1_000))
    last = state.cursor.revision
}

/** Calls `see` for each item until the source ends or is aborted. */
export function follow<T>(source: AsyncIterable<T>, see: (item: T) => unknown) {
  const read = async () => {
    for await (const item of source) see(item)
  }
  return read().catch((error) => {
    if (error.name !== 'AbortError') throw error
  })
}
