/** The inputs and effects of the election machine. */
import type { Instant, PeerId, Term } from '@quorate/kernel'
import type { Position } from './campaign/rank.ts'
import type { ElectionMessage } from './message.ts'

export type Role = 'follower' | 'candidate' | 'leader'

export type ElectionInput =
  | { readonly type: 'tick' }
  | {
      readonly type: 'message'
      readonly from: PeerId
      readonly message: ElectionMessage
    }
  /**
   * The term check: a message for another state machine carries this term. `leads`: the sender
   * claims to lead that term, as the sender of an append or a snapshot does.
   */
  | {
      readonly type: 'observe'
      readonly from: PeerId
      readonly term: Term
      readonly leads: boolean
      /** The leader's next message is due in this time, and no heartbeat comes before it. */
      readonly nextInMs?: number | undefined
    }
  /**
   * The leader has answered a learner that asks again in `nextInMs`. These answers replace the
   * learner's heartbeats, until one is overdue. They never count toward the lease.
   */
  | { readonly type: 'answered'; readonly peer: PeerId; readonly nextInMs: number }
  /** The write with this id, and all earlier writes, would survive a crash. */
  | { readonly type: 'persisted'; readonly token: number }
  /** The latest voter set in the log, committed or not. Empty until the cluster is bootstrapped. */
  | { readonly type: 'voters'; readonly voters: readonly PeerId[] }
  /** Learners also receive heartbeats, but their acknowledgements do not count. */
  | { readonly type: 'learners'; readonly learners: readonly PeerId[] }
  /**
   * This peer stopped joining a cluster before it received any of its log. The next cluster has its
   * own terms and leaders.
   */
  | { readonly type: 'given-up' }
  /**
   * The last accepted entry of the local log, persisted or not. At startup, pass it before
   * `voters`.
   */
  | { readonly type: 'position'; readonly last: Position }
  /**
   * Exact, first-hand evidence that the last known process run of `peer` has ended. Do not pass
   * evidence about an earlier run if a later one has connected since.
   */
  | { readonly type: 'crashed'; readonly peer: PeerId }
  /** The outbound link to `peer` opened or closed. */
  | { readonly type: 'connected'; readonly peer: PeerId }
  | { readonly type: 'disconnected'; readonly peer: PeerId }
  /** A voter's priority, from −100 to 100; 0 until set. Preferably pass it before `voters`. */
  | { readonly type: 'priority'; readonly peer: PeerId; readonly priority: number }
  /** Membership's view of a peer. It affects only which voters to wait for. */
  | { readonly type: 'alive'; readonly peer: PeerId }
  | { readonly type: 'not-alive'; readonly peer: PeerId }
  /**
   * Requests a `confirmed` effect once a majority has acknowledged a heartbeat sent after now. With
   * `isPatient`, the request waits for the next regular heartbeat instead of causing an extra one.
   *
   * @default not patient
   */
  | { readonly type: 'confirm'; readonly id: number; readonly isPatient?: boolean }
  /** Makes the leader send its next heartbeat now, because a decision waits for the answers. */
  | { readonly type: 'heartbeat' }
  /** Ends the lease: clocks cannot be trusted across a suspension. A change of address ends it too. */
  | { readonly type: 'resumed' }
  /**
   * Transfers leadership to the voter `to`. Ends in one `transfer` effect, shared by all requests
   * made in the meantime.
   */
  | { readonly type: 'transfer'; readonly to: PeerId }
  /** Nothing was appended since the `quiesce` effect, and `target` has the whole log. */
  | { readonly type: 'quiesced'; readonly target: PeerId }
  /** Whether this peer can write to storage. If it cannot, it neither votes nor campaigns. */
  | { readonly type: 'storage'; readonly hasRoom: boolean }
  /** While this peer is not eligible, it votes but neither campaigns nor leads. */
  | { readonly type: 'eligible'; readonly isEligible: boolean }
  /**
   * While enabled, a leader that has lost its links to a majority leads until its lease ends, instead
   * of stepping down at once. Its voter set may be replaced in that time.
   */
  | { readonly type: 'outlast-links'; readonly isEnabled: boolean }
  /**
   * From now on, this peer's heartbeats ask for this stickiness if it exceeds the usual one, and its
   * lease grows with it. Undefined ends that. It needs `isReconfigurable`.
   */
  | { readonly type: 'long-lease'; readonly electionTimeoutMs: number | undefined }
  /**
   * This peer is overloaded. It asks for this stickiness if it leads after a live leader has lost its
   * lease, or at once if it `expectsStalls`. Without a value, the overload is over. It needs `isReconfigurable`.
   */
  | {
      readonly type: 'overload'
      readonly electionTimeoutMs?: number
      readonly expectsStalls?: boolean
    }
  /**
   * This peer has just stalled for at least `ms`. If only the leader keeps stalling, it gives way, provided
   * that one of `successors` is healthy. By default those are all voters.
   */
  | {
      readonly type: 'stalled'
      readonly ms: number
      readonly successors?: readonly PeerId[] | undefined
    }
  /** The cluster's settings apply from now on, and the `timing` option has their values. */
  | { readonly type: 'settings'; readonly algorithm: 'bully' | 'ring' }
  /** At a follower: each voter that has stored the current term answers with a `stale` message. */
  | { readonly type: 'ask-terms' }
  /** A graceful stop: ends the lease, steps down, and never campaigns again. */
  | { readonly type: 'resign' }

export type ElectionEffect =
  | { readonly type: 'send'; readonly to: PeerId; readonly message: ElectionMessage }
  /** The peer has not answered a heartbeat or a ballot in time, so its link may be silent. */
  | { readonly type: 'overdue'; readonly peer: PeerId }
  /** Store this as the value `vote`, and read it with `decodeVote` at the next start. */
  | { readonly type: 'persist'; readonly token: number; readonly bytes: Uint8Array }
  /** Emitted after every change of role or term. The role `leader` is emitted once per term. */
  | {
      readonly type: 'role'
      readonly role: Role
      readonly term: Term
      /** For a new leader: no earlier leader had a majority's answer to what it sent after this. */
      readonly formerContactAt?: Instant
    }
  /** The leader, as far as known. It names this peer only once this peer holds a lease. */
  | { readonly type: 'leader'; readonly leader: PeerId | undefined; readonly term: Term }
  /** This peer voted for `candidate`, which is the leader from now on if it wins. */
  | { readonly type: 'voted'; readonly candidate: PeerId; readonly term: Term }
  | { readonly type: 'confirmed'; readonly id: number }
  /** This peer was not the leader, or lost leadership before a majority answered. */
  | { readonly type: 'unconfirmed'; readonly id: number }
  /**
   * The leader is about to transfer leadership to `target`. Stop appending, and pass `quiesced`
   * when the target has the whole log. Undefined: the transfer is off and this peer keeps leading.
   */
  | { readonly type: 'quiesce'; readonly target: PeerId | undefined }
  | { readonly type: 'transfer'; readonly target: PeerId; readonly outcome: TransferOutcome }
  /**
   * A voter's election timeout has grown to `ms`, or is the usual one again. Only the leader knows
   * whether overload is the cause, and a precaution does not count as that.
   */
  | {
      readonly type: 'election-timeout'
      readonly ms: number | undefined
      readonly isOverloaded: boolean
    }
  | { readonly type: 'mark'; readonly mark: ElectionMark }

/**
 * How a leadership transfer ended at this peer. Only `handed-over` changes anything.
 *
 * - `handed-over`: this peer stepped down and told the target to campaign.
 * - `not-leader`: this peer is not the leader.
 * - `not-a-voter`: the target is not a voter, or no longer is one, or is this peer.
 * - `busy`: another transfer is in progress.
 * - `unreachable`: the target did not answer in time, or cannot reach a majority.
 * - `behind`: the target did not receive the whole log in time.
 * - `interrupted`: this peer lost leadership for another reason.
 */
export type TransferOutcome =
  'handed-over' | 'not-leader' | 'not-a-voter' | 'busy' | 'unreachable' | 'behind' | 'interrupted'

/** The names of the election's counters. */
export type ElectionMark =
  | 'election-started' // This voter began a campaign.
  | 'asked' // This peer asked higher-ranked voters whether they will campaign.
  | 'deferred' // This peer waited for a higher-ranked voter.
  | 'pre-vote-refused' // This peer refused a candidate in the pre-vote.
  | 'pre-vote-lost' // This peer found no majority in the pre-vote.
  | 'vote-refused' // This peer refused a candidate in the vote.
  | 'vote-split' // This peer found no majority in the vote.
  | 'won' // This peer became the leader.
  | 'step-down-lease' // This peer stopped leading because its leader's lease expired.
  | 'lease-lengthened' // This leader began to ask for a longer election timeout, because of overload.
  | 'step-down-term' // This peer stopped leading because it saw a later term.
  | 'step-down-links' // This peer stopped leading because it had no links to a majority.
  | 'step-down-resign' // This peer stopped leading because it was shutting down.
  | 'step-down-transfer' // This peer stopped leading in a leadership transfer.
  | 'token-passed' // This peer forwarded the message of a ring election.
  | 'token-returned' // This peer's own message came back round the ring.
  | 'transfer-ready' // This peer agreed to take over the leadership.
  | 'transfer-failed' // A leadership transfer that it began failed.
  | 'hand-over-taken' // This peer campaigned because of a leadership transfer.
  | 'hand-over-late' // This peer ignored a transfer message that came too late.
  | 'stickiness-released' // A leadership transfer cut the election timeout short.
  | 'stale-answered' // This peer told a peer with an old term the current one.
  | 'evidence-used' // This peer skipped the election timeout because of crash evidence.
  | 'term-not-believed' // This peer dropped a message with an impossibly high term.
