/** What each peer of the soak counts, and the verdict on those counts. */
import { markdown } from '../../harness/markdown.ts'

/** One peer's counts since the measurement began. */
export interface Tally {
  readonly name: string
  readonly role: 'leader' | 'follower' | 'learner'
  readonly isWorker: boolean
  readonly newTerms: number
  readonly expiries: number
  readonly locks: number
  readonly lostLocks: number
  readonly suspensions: number
  readonly heartbeatCopies: number
  readonly writes: number
  readonly failedWrites: number
  readonly fastestWriteMs: number
  /** Leaves out the writes during which the application blocked its own thread. */
  readonly slowestWriteMs: number
  readonly blocks: number
  /** The longest time for which the main thread did not run, apart from its blocks. */
  readonly longestStallMs: number
  readonly leastSessionLeftMs: number
  /** Infinite if the peer never led. */
  readonly leastLeaseLeftMs: number
}

type Count = { [Key in keyof Tally]: Tally[Key] extends number ? Key : never }[keyof Tally]

const all = (tallies: readonly Tally[], count: Count) => tallies.map((tally) => tally[count])
const sum = (tallies: readonly Tally[], count: Count) =>
  all(tallies, count).reduce((total, value) => total + value, 0)
const written = (value: number) => (Number.isFinite(value) ? value.toFixed(0) : '–')

/** The reasons why the run has failed; empty if it has passed. */
export function problemsOf(tallies: readonly Tally[]): string[] {
  const failures = {
    'new terms': Math.max(...all(tallies, 'newTerms')),
    'expired sessions': sum(tallies, 'expiries'),
    'lost locks': sum(tallies, 'lostLocks'),
    'failed writes': sum(tallies, 'failedWrites'),
  }
  return [
    ...Object.entries(failures).flatMap(([what, count]) => (count > 0 ? `${what}: ${count}` : [])),
    ...tallies.filter(({ locks }) => locks === 0).map(({ name }) => `${name} held no lock`),
    ...tallies.filter(({ writes }) => writes === 0).map(({ name }) => `${name} wrote nothing`),
  ]
}

export function progressOf(tallies: readonly Tally[]): string {
  const least = (count: Count) => written(Math.min(...all(tallies, count)))
  return [
    `${sum(tallies, 'writes')} writes`,
    `${sum(tallies, 'suspensions')} suspensions`,
    `least left of a session ${least('leastSessionLeftMs')} ms`,
    `of the lease ${least('leastLeaseLeftMs')} ms`,
    ...problemsOf(tallies),
  ].join(', ')
}

const rows: readonly (readonly [title: string, Count])[] = [
  ['Least time left of the session, ms', 'leastSessionLeftMs'],
  ['Least time left of the lease, ms', 'leastLeaseLeftMs'],
  ['Suspensions of the session', 'suspensions'],
  ['Heartbeat copies', 'heartbeatCopies'],
  ['Expired sessions', 'expiries'],
  ['Lost locks', 'lostLocks'],
  ['Writes', 'writes'],
  ['Slowest write, ms', 'slowestWriteMs'],
  ['Blocks of the main thread', 'blocks'],
  ['Longest other stall, ms', 'longestStallMs'],
]

/** A table with a column for each peer. */
export function tableOf(tallies: readonly Tally[]): string {
  return markdown(
    ['', ...tallies.map(({ name }) => name)],
    [
      ['Role at the end', ...tallies.map(({ role }) => role)],
      ['Worker thread', ...tallies.map(({ isWorker }) => (isWorker ? 'yes' : 'no'))],
      ...rows.map(([title, count]) => [title, ...all(tallies, count).map(written)]),
    ],
  )
}
