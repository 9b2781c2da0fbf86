/**
 * The leader's view of one follower's or learner's progress (Raft §5.3, and etcd's flow control).
 */
import type { Instant } from '@quorate/kernel'
import type { EncodedSnapshot } from '../log/store.ts'
import { Queue } from '../queue.ts'

/** A snapshot that is being sent to a follower. */
export interface SnapshotTransfer {
  readonly snapshot: EncodedSnapshot
  /** `offset` bytes have arrived, and `sent` bytes have been sent. */
  offset: number
  sent: number
  /** An answer is overdue, so the next answer decides where to continue. */
  isAsked: boolean
}

export class Progress {
  /** Entries up to here are stored at the follower and agree with this log. Never goes back. */
  match = 0
  /** Entries up to here are held by the follower, stored or not. */
  accepted = 0
  /** The next entry to send. */
  next: number
  /** The commit index last sent, and the one that the follower has acknowledged. */
  sentCommit = 0
  knownCommit = 0
  /** The leader sends one message at a time until the follower has matched a log position. */
  isProbing = true
  isProbeSent = false
  /** An answer is overdue, so the probe carries no entries and only asks for the position. */
  isLate = false
  /** The learner gets committed entries by pubsub, and the leader only asks for its position. */
  isFedByGossip = false
  /** When to probe the learner; undefined if it has all committed entries or was already probed. */
  askAt: Instant | undefined
  /** The commit index when that probe was scheduled. */
  askFor = 0
  /** How many learners the follower would reach by publishing. */
  listeners = 0
  /** After pubsub has failed, the learner is served by stream until this instant. */
  streamedUntil = 0
  /** Whether the stream has ever sent the learner everything. */
  hasCaughtUp = false
  /** When the leader began waiting for an answer; undefined if none is outstanding. */
  waitingSince: Instant | undefined
  /** The last index of every message with entries that is unanswered. */
  readonly inFlight = new Queue<number>()
  /** The follower needs a snapshot that is still being made. */
  awaitsSnapshot = false
  transfer: SnapshotTransfer | undefined
  /** The follower needed a snapshot, and still lacks more entries than the log normally keeps. */
  isCatchingUp = false

  constructor(next: number) {
    this.next = next
  }

  /** Assumes that messages in flight are lost, and probes again from `from`. */
  probeLogFrom(from: number): void {
    this.isProbing = true
    this.isProbeSent = false
    this.isLate = false
    this.isFedByGossip = false
    this.askAt = undefined
    this.next = from
    this.waitingSince = undefined
    this.awaitsSnapshot = false
    this.inFlight.clear()
  }

  /** The follower agrees with the log up to `index`. */
  accept(index: number): void {
    this.accepted = Math.max(this.accepted, index)
    this.next = Math.max(this.next, this.accepted + 1)
    this.isProbing = false
    this.isProbeSent = false
    this.isLate = false
    while ((this.inFlight.first ?? index + 1) <= index) this.inFlight.shift()
  }
}
