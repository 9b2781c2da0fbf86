/** The figures that the documentation shows, their targets, and their tables. */
import { headlineSystems } from '../arguments.ts'
import { type Measured, mediansOf, ratio } from './table.ts'

export interface Headline {
  /** The label of the measured figure. */
  readonly label: string
  readonly title: string
  /** The wanted ratio to the better of ZooKeeper and etcd. */
  readonly target?: number
}

export interface HeadlineResult extends Headline {
  readonly measured: Measured
  readonly ratio: number | undefined
}

const failover = 'kill -9 of the leader → next acknowledged write, defaults'
const handOver = 'kill -9 of the holder of a lock → the next one has it, defaults'
const pipelined = 'writes, a client per peer, window 256'
const lock = 'a lock acquired and released, p50'
const idleMemory = 'memory of a peer, idle, on average'

/** The rows of the performance page. */
export const headlines: readonly Headline[] = [
  {
    label: 'writes, one client at a follower, window 1, p50',
    title: 'One write at a follower, p50',
    target: 1.1,
  },
  {
    label: 'writes, one client at the leader, window 1, p50',
    title: 'One write at the leader, p50',
    target: 1.2,
  },
  {
    label: 'writes, a client per peer, window 1, p50',
    title: 'One write from each peer, p50',
    target: 1,
  },
  {
    label: 'linearizable reads, one client at a follower, window 1, p50',
    title: 'One linearizable read at a follower, p50',
    target: 1,
  },
  { label: lock, title: 'Lock and unlock, p50', target: 1.1 },
  { label: 'one lock, 100 contenders, holders', title: 'One lock, 100 contenders', target: 1.3 },
  {
    label: 'a write → the last of 100 watchers is notified, p50',
    title: 'Write → last of 100 watchers, p50',
    target: 1.3,
  },
  { label: pipelined, title: 'Writes from each peer, window 256', target: 5 },
  { label: failover, title: 'Leader killed → next write', target: 12 },
  { label: handOver, title: 'Lock holder killed → next holder' },
  {
    label: 'three cold processes → first acknowledged write',
    title: 'Cold start → first write',
    target: 1,
  },
  {
    label: 'memory of a peer, at the end of writes at window 256, on average',
    title: 'Memory per process under load',
    target: 0.75,
  },
  { label: idleMemory, title: 'Idle memory per process' },
]

/** The rows of the README. Each is also one of `headlines`. */
export const readmeHeadlines: readonly Headline[] = [
  { label: failover, title: 'Leader killed → next write' },
  { label: handOver, title: 'Lock holder killed → next holder' },
  { label: pipelined, title: 'Pipelined writes per second' },
  { label: lock, title: 'Lock and unlock, p50' },
  { label: idleMemory, title: 'Idle memory per process' },
]

export function isHeadline({ label }: { readonly label: string }): boolean {
  return headlines.some((headline) => headline.label === label)
}

/** Pairs each of `wanted` with its samples, and leaves out those that were not measured. */
export function resultsOf(all: readonly Measured[], wanted = headlines): HeadlineResult[] {
  return wanted.flatMap((headline) => {
    const measured = all.find(({ figure }) => figure.label === headline.label)
    return measured === undefined ? [] : [{ ...headline, measured, ratio: ratio(measured) }]
  })
}

export function writtenRatio(times: number | undefined): string {
  return times === undefined ? '–' : times.toFixed(times >= 10 ? 1 : 2)
}

export const ratioHead = ['', 'Quorate', 'ZooKeeper', 'etcd', 'Ratio', 'Target']

/** The cells below `ratioHead`. */
export function ratioCells(result: HeadlineResult): string[] {
  const { title, measured, target } = result
  const medians = mediansOf(measured, headlineSystems)
  return [title, ...medians, writtenRatio(result.ratio), String(target ?? '–')]
}

/** The cells of a README row, whose title already says that a rate is per second. */
export function readmeCells({ title, measured }: HeadlineResult): string[] {
  return [title, ...mediansOf(measured, headlineSystems).map((cell) => cell.replace(' /s', ''))]
}
