/**
 * How the leader serves a learner that listens to pubsub. Once the stream has caught the learner
 * up, the leader stops streaming, and the learner gets committed entries by pubsub. If a commit is
 * still unacknowledged after a few heartbeats, one empty append asks for the learner's position. If
 * entries are missing, pubsub has failed, so the leader streams from the gap and keeps streaming
 * for a while.
 */
import {
  assert,
  type Instant,
  minWindowBytes,
  type PeerId,
  retryFactorOf,
  type Timing,
} from '@quorate/kernel'
import type { Store } from '../log/store.ts'
import type { Outbox } from '../outbox.ts'
import type { Progress } from '../replication/progress.ts'
import type { Learners } from './learners.ts'
import type { Publication } from './publication.ts'

export interface LearnerFeedOptions {
  readonly store: Store
  readonly outbox: Outbox
  readonly timing: Timing
  readonly learners: Learners
  readonly publication: Publication
}

/** For how many heartbeats a joining peer stays on the stream. */
const joiningHeartbeats = 10

export class LearnerFeed {
  readonly #options: LearnerFeedOptions

  constructor(options: LearnerFeedOptions) {
    this.#options = options
  }

  /** Switches a learner to pubsub once the stream has sent it everything. */
  begin(peer: PeerId, progress: Progress, now: Instant): void {
    const { learners, store, timing, publication } = this.#options
    // A joining peer subscribes only now, so it would miss the entry that opens its session.
    if (progress.feed === 'first-stream' && store.copy.sessions.of(peer) === undefined) {
      progress.streamedUntil = now + joiningHeartbeats * timing.heartbeatMs
    }
    progress.feed = 'stream'
    if (!learners.isListening(peer) || now < progress.streamedUntil || publication.isPaused) return
    progress.feed = 'pubsub'
    this.watch(progress, now)
  }

  /** Switches a promoted learner back to the stream, because a voter's acknowledgements count. */
  review(peer: PeerId, progress: Progress): void {
    if (progress.feed !== 'pubsub' || this.#options.learners.isListening(peer)) return
    progress.feed = 'stream'
    progress.askAt = undefined
  }

  /** Switches a learner back to the stream while nothing is published. */
  leaveIfPaused(progress: Progress): void {
    const { pausedAfter } = this.#options.publication
    if (progress.feed !== 'pubsub' || pausedAfter === undefined) return
    progress.probeFrom(Math.max(progress.next, pausedAfter + 1))
  }

  /** A learner's answer is late. If much was published since its last one, that may be the cause. */
  onOverdue({ feed, accepted }: Progress, now: Instant): void {
    const { store, publication } = this.#options
    const { log, commitIndex } = store
    const publishedBytes = log.bytesBetween(Math.max(accepted, log.base.index), commitIndex)
    if (feed === 'pubsub' && publishedBytes > 4 * minWindowBytes) publication.pause(now)
  }

  /** Schedules the next probe if the learner has not acknowledged all committed entries. */
  watch(progress: Progress, now: Instant): void {
    assert(progress.phase.name === 'streaming', 'a probe is scheduled only while none is under way')
    const { commitIndex } = this.#options.store
    const isBehind = progress.match < commitIndex || progress.knownCommit < commitIndex
    if (!isBehind) progress.askAt = undefined
    else if (progress.askAt === undefined) {
      progress.askAt = now + this.#probeIntervalMs
      progress.askFor = commitIndex
    }
  }

  /**
   * Makes the next append an empty probe that asks whether the learner has all committed entries.
   * A probe can overtake the latest publications, which are signed first and may come from a
   * follower, so it asks for older entries.
   */
  ask(progress: Progress): void {
    const { store } = this.#options
    const older = Math.max(progress.askFor, store.log.base.index)
    progress.askFrom(older + 1)
    progress.feed = 'pubsub'
    this.#options.outbox.mark('learner-asked')
  }

  /** Falls back to the stream for a while, because published entries did not arrive. */
  failed(progress: Progress, now: Instant): void {
    if (progress.feed === 'pubsub')
      progress.streamedUntil = now + 20 * this.#options.timing.heartbeatMs
  }

  /** Probes are most of what a learner costs the leader. */
  get #probeIntervalMs(): number {
    const { timing, learners } = this.#options
    return 2 * timing.heartbeatMs * retryFactorOf(learners.listeners)
  }
}
