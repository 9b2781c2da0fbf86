/**
 * The leader's view of one follower's or learner's progress (Raft §5.3, and etcd's flow control).
 */
import type { Instant, SendWindow } from '@quorate/kernel'
import type { EncodedSnapshot } from '../log/store.ts'

/** What the leader sends to a follower next. A follower starts in `probing`. */
export type Phase = Probing | Asking | Streaming | AwaitingSnapshot | SendingSnapshot

/**
 * The leader does not know where the two logs agree. It sends one message with the entries from
 * `next`, and waits. An acknowledgement starts `streaming`, and a rejection an earlier probe.
 */
interface Probing {
  readonly name: 'probing'
  isSent: boolean
}

/**
 * Like `probing`, but the message has no entries and only asks for the position. The entries are
 * probably on their way: an answer is overdue, or they were published.
 */
interface Asking {
  readonly name: 'asking'
  isSent: boolean
}

/**
 * The logs agree up to `accepted`. The leader sends further entries without waiting for answers,
 * as far as the window allows. A rejection or a new link starts `probing`, and silence `asking`.
 */
interface Streaming {
  readonly name: 'streaming'
}

/** The log no longer has the entries that the follower needs, and the snapshot is being made. */
interface AwaitingSnapshot {
  readonly name: 'awaiting-snapshot'
}

/**
 * The leader sends the snapshot in chunks, and no entries. This continues over a new link, and ends
 * when the follower acknowledges the snapshot's last index.
 */
export interface SendingSnapshot {
  readonly name: 'sending-snapshot'
  readonly snapshot: EncodedSnapshot
  /** `offset` bytes have arrived, and `sent` bytes have been sent. */
  offset: number
  sent: number
  /** An answer is overdue, so the next answer decides where to continue. */
  isAsked: boolean
  /** How often all bytes had arrived, and the follower then started again without installing them. */
  failures: number
}

/**
 * How new entries reach the peer; see `LearnerFeed`.
 *
 * - `first-stream`: by stream, which has never yet sent it everything.
 * - `stream`: by stream.
 * - `pubsub`: by pubsub, and the leader only asks for its position.
 */
export type Feed = 'first-stream' | 'stream' | 'pubsub'

const streaming: Streaming = { name: 'streaming' }

export class Progress {
  phase: Phase = { name: 'probing', isSent: false }
  feed: Feed = 'first-stream'
  /**
   * Entries up to here are stored at the follower and agree with this log. It goes back only if the
   * follower has lost them.
   */
  match = 0
  /** What `match` was when a process run of the follower last ended. */
  matchOfEndedRun = 0
  /** Counts the answers that showed progress: more stored entries, or more of a snapshot. */
  advances = 0
  /** Entries up to here are held by the follower, stored or not. */
  accepted = 0
  /** The next entry to send. */
  next: number
  /** The commit index last sent, and the one that the follower has acknowledged. */
  sentCommit = 0
  knownCommit = 0
  /** When to probe the learner; undefined if it has all committed entries or was already probed. */
  askAt: Instant | undefined
  /** The commit index when that probe was scheduled. */
  askFor = 0
  /** When it got its first and its last excerpt, and when the next one is due. */
  excerpts: { firstAt: Instant; lastAt: Instant; dueAt: Instant | undefined } | undefined
  /** How many learners the follower would reach by publishing. */
  listeners = 0
  /** After pubsub has failed, the learner is served by stream until this instant. */
  streamedUntil = 0
  /** When the leader began waiting for an answer; undefined if none is outstanding. */
  waitingSince: Instant | undefined
  /** The unanswered messages, by their last index or by the end of their chunk. */
  readonly window: SendWindow
  /**
   * Whether the leader keeps its snapshot, and the entries after it, for this follower. That lasts
   * beyond `sending-snapshot`, until the follower lacks no more entries than the log normally keeps.
   */
  retainsSnapshot = false

  constructor(next: number, window: SendWindow) {
    this.window = window
    this.next = next
  }

  /** The phase, if the leader sends one message at a time. */
  get probe(): Probing | Asking | undefined {
    const { phase } = this
    return phase.name === 'probing' || phase.name === 'asking' ? phase : undefined
  }

  /** The phase, if a snapshot is being sent. */
  get transfer(): SendingSnapshot | undefined {
    return this.phase.name === 'sending-snapshot' ? this.phase : undefined
  }

  /** Whether entries before `next` are on their way. A probe's entries begin at `next`. */
  get hasStreamedInFlight(): boolean {
    const isAhead = this.phase.name !== 'probing' && this.next > this.accepted + 1
    return isAhead && this.window.messagesInFlight > 0
  }

  /** Assumes that messages in flight are lost, and continues in `phase` with the entry `next`. */
  restart(phase: Phase, next: number): void {
    this.window.clear()
    this.#continueIn(phase, next)
  }

  /**
   * Asks whether all that was streamed has arrived. It is probably only late, so it is sent again
   * only after a rejection.
   */
  askAboutSent(): void {
    this.window.release()
    this.#continueIn({ name: 'asking', isSent: false }, this.next)
  }

  #continueIn(phase: Phase, next: number): void {
    this.phase = phase
    if (this.feed === 'pubsub') this.feed = 'stream'
    this.askAt = undefined
    this.next = next
    this.waitingSince = undefined
  }

  probeFrom(next: number): void {
    this.restart({ name: 'probing', isSent: false }, next)
  }

  askFrom(next: number): void {
    this.restart({ name: 'asking', isSent: false }, next)
  }

  /** Whether the probe that is under way asks for the entry at `index`. */
  isProbedAt(index: number): boolean {
    return this.probe?.isSent === true && index === this.next - 1
  }

  /** Forgets what the follower has acknowledged, as a new leader would. */
  forgetAcknowledged(): void {
    this.match = 0
    this.matchOfEndedRun = 0
    this.accepted = 0
    this.sentCommit = 0
    this.knownCommit = 0
  }

  /** The follower agrees with the log up to `index`. */
  accept(index: number, now: Instant): void {
    if (this.transfer !== undefined) this.window.clear()
    this.phase = streaming
    this.accepted = Math.max(this.accepted, index)
    this.next = Math.max(this.next, this.accepted + 1)
    this.window.onAcknowledged(index, now)
  }
}
