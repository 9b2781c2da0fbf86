/** Counts the jobs that end on one peer, under a bounded number of names. */
import type { JobEvent } from '@quorate/recipes'
import { labelOf, maxNames, otherNames } from './names.ts'

export interface JobCount {
  readonly kind: JobEvent['kind']
  /** The value of the label. */
  readonly name: string
  readonly runs: Partial<Record<JobEvent['outcome'], number>>
  timeouts: number
}

export class JobCounts {
  readonly #counts = { queue: new Map<string, JobCount>(), schedule: new Map<string, JobCount>() }
  /** The labels of the latest gauges. A rule that joins a counter to a gauge needs the same on both. */
  readonly #gauged = { queue: new Set<string>(), schedule: new Set<string>() }

  /** Returns the labels under which it counted the event. */
  add({ kind, name, outcome, count, isTimeout }: JobEvent): { kind: string; name: string } {
    const counts = this.#counts[kind]
    const own = labelOf(name)
    const isSummed = this.#gauged[kind].has(otherNames) && !this.#gauged[kind].has(own)
    const hasSpace = counts.has(own) || counts.size - Number(counts.has(otherNames)) < maxNames
    const label = hasSpace && !isSummed ? own : otherNames
    const counted = counts.get(label) ?? zeroCount(kind, label)
    counts.set(label, counted)
    counted.runs[outcome] = (counted.runs[outcome] ?? 0) + count
    if (isTimeout) counted.timeouts++
    return { kind, name: label }
  }

  /**
   * Adds zeros for the `known` labels that have not run here, while there is space for them.
   * Prometheus sees no increase in a series that starts at 1, and so would miss a first failure.
   */
  list(kind: JobEvent['kind'], known: readonly { readonly name: string }[]): JobCount[] {
    const counts = this.#counts[kind]
    const names = known.map(({ name }) => name)
    // Without a quorum, there are no gauges.
    if (names.length > 0) this.#gauged[kind] = new Set(names)
    const space = maxNames - counts.size + Number(counts.has(otherNames))
    const idle = names.filter((name) => name !== otherNames && !counts.has(name))
    const needsOther = idle.length >= space && !counts.has(otherNames)
    const zeros = [...idle.slice(0, space), ...(needsOther ? [otherNames] : [])]
    return [...counts.values(), ...zeros.map((name) => zeroCount(kind, name))]
  }
}

function zeroCount(kind: JobEvent['kind'], name: string): JobCount {
  const runs = {
    succeeded: 0,
    failed: 0,
    interrupted: 0,
    ...(kind === 'schedule' && { skipped: 0 }),
  }
  return { kind, name, runs, timeouts: 0 }
}
