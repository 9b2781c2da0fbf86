/**
 * What the command and the dashboard say about a cluster without a quorum. It is JSON, in which null
 * means unknown. The dashboard's page imports this file, so it imports nothing.
 */

export interface Outage {
  readonly cause: OutageCause
  /** What is wrong, in one or two sentences. */
  readonly summary: string
  /** What to do next, the safest first. Commands are in backticks. */
  readonly steps: readonly string[]
  /** The voters according to the newest log that could be asked. */
  readonly voters: readonly NamedPeer[] | null
  readonly missing: readonly MissingVoter[] | null
  /** The running peers, without observers, the newest log first. */
  readonly reachable: readonly ReachablePeer[]
  /** The peer on which a forced recovery loses the fewest writes. */
  readonly newest: NamedPeer | null
  /** The highest term of the reachable peers. */
  readonly term: number | null
  /** Absent if no peer is refused. */
  readonly refusals?: readonly Refusal[]
}

/** A peer whose messages others drop, because a disk went back in time. */
export interface Refusal {
  readonly peer: NamedPeer
  readonly by: readonly NamedPeer[]
  /** `other-history`: the logs contradict. `earlier-start`: a later start of that peer was heard. */
  readonly reason: 'other-history' | 'earlier-start'
  readonly problem: string
  readonly remedy: string
}

export type OutageCause =
  | 'voters-missing'
  | 'disks-full'
  /** A majority is running, but elects no leader. */
  | 'no-leader'
  /** Another peer has a leader. */
  | 'cut-off'
  /** The running peers belong to different clusters of one name. */
  | 'several-clusters'
  | 'no-cluster'
  /** The peer that looks has been stopped. */
  | 'stopped'
  /** No peer that knows the voters could be asked. */
  | 'unknown'

export interface NamedPeer {
  readonly id: string
  /** The last six characters of the id, if no reachable peer knows the name. */
  readonly name: string
}

export interface MissingVoter extends NamedPeer {
  /** The last known address. */
  readonly address: string | null
  readonly status: 'suspect' | 'dead' | 'left' | 'unreachable' | 'disk full' | 'stalled'
}

export interface ReachablePeer extends NamedPeer {
  /** A `waiting` peer belongs to no cluster yet. */
  readonly role: 'leader' | 'voter' | 'learner' | 'waiting'
  /** The revision that it has applied. */
  readonly revision: number | null
  /** The last entry of its log, which may not be applied yet. A higher term is newer, then a higher index. */
  readonly log: { readonly term: number; readonly index: number } | null
  readonly store: StoreSize | null
  /** Why it has no revision. */
  readonly note: 'no data' | 'no answer' | 'restarted' | null
}

export interface StoreSize {
  readonly keys: number
  readonly bytes: number
  readonly maxBytes: number
}

/** Where the keys come from that a tool shows without a quorum. */
export interface StaleSource extends NamedPeer {
  readonly revision: number
}
