/** Follows one peer for one exporter: counts its events, times its calls and reads its gauges. */
import { channel, tracingChannel } from 'node:diagnostics_channel'
import { dependsOnZone, LargestFolders } from '@quorate/inspect'
import type { Peer, PeerEvents } from '@quorate/peer'
import {
  internalsOf,
  type SyncMessage,
  syncChannel,
  type WriteMessage,
  writeChannel,
} from '@quorate/peer/internal'
import type { JobEvent } from '@quorate/recipes'
import { clockFrom, performanceOrigin, queueMicrotask } from '@quorate/runtime'
import {
  jobDuration,
  type Labels,
  lockWaitDuration,
  type Observed,
  type Snapshot,
  syncDuration,
  type Timed,
  writeDuration,
} from './catalog.ts'
import type { JobMetric, JobSnapshot } from './jobs/catalog.ts'
import { JobCounts } from './jobs/counts.ts'
import { readJobStates } from './jobs/states.ts'
import { isClosed } from './peer-argument.ts'

/** What the recipes trace for each call that waits in a lock's queue. */
interface LockWait {
  readonly peer: string
  readonly mode: string
  /** Present if the call rejected. */
  readonly error?: unknown
}

const lockChannels = tracingChannel<LockWait, LockWait>('quorate:lock-wait')
const jobChannel = channel('quorate:job')
const clock = clockFrom(performanceOrigin())

export interface Sample {
  readonly value: number
  readonly labels: Labels
}

/** Receives a finished duration. The labels are the metric's own, without the peer's. */
export type RecordDuration = (metric: Timed, seconds: number, labels: Labels) => void

export class PeerMonitor {
  readonly peer: Peer
  readonly cluster: string
  readonly #record: RecordDuration
  readonly #waitingSince = new WeakMap<LockWait, number>()
  readonly #lockWaiters = new Map<string, number>([['lock', 0]])
  readonly #largestFolders: LargestFolders
  readonly #jobCounts = new JobCounts()
  #jobSnapshot: Promise<JobSnapshot> | undefined
  #leaderTerm: number | undefined
  #leaderChanges = 0
  #sessionExpirations = 0
  #snapshot: Snapshot | undefined

  constructor(peer: Peer, record: RecordDuration) {
    this.peer = peer
    this.cluster = peer.inspect().cluster.name
    this.#record = record
    this.#largestFolders = new LargestFolders(peer)
    this.#leaderTerm = peer.leader?.term
  }

  start(): void {
    this.peer.on('leader:change', this.#onLeader)
    this.peer.on('session:expire', this.#onExpired)
    for (const [channel, listener] of this.#subscriptions) channel.subscribe(listener)
  }

  stop(): void {
    this.peer.off('leader:change', this.#onLeader)
    this.peer.off('session:expire', this.#onExpired)
    for (const [channel, listener] of this.#subscriptions) channel.unsubscribe(listener)
  }

  /** Returns the metric's current values. The labels are the metric's own, without the peer's. */
  read({ kind, label = '', read }: Observed): Sample[] {
    // A stopped peer's last view would look current, and only grow more wrong.
    if (isClosed(this.peer)) return kind === 'flag' ? [{ value: 0, labels: {} }] : []
    const values = read(this.#currentSnapshot())
    if (typeof values !== 'object') return [{ value: Number(values), labels: {} }]
    return Array.from(values, ([key, value]) => ({ value, labels: { [label]: key } }))
  }

  /** Like `read`. The calls that start in one synchronous run share one reading of the copy. */
  async readJobs({ labels, rows }: JobMetric): Promise<Sample[]> {
    if (isClosed(this.peer)) return []
    this.#jobSnapshot ??= this.#takeJobSnapshot().finally(() => {
      this.#jobSnapshot = undefined
    })
    return rows(await this.#jobSnapshot).map(([value, ...values]) => ({
      value,
      labels: Object.fromEntries(labels.map((label, i) => [label, values[i] ?? ''])),
    }))
  }

  async #takeJobSnapshot(): Promise<JobSnapshot> {
    const states = await readJobStates(this.peer)
    const counts = [
      ...this.#jobCounts.list('queue', states.queues),
      ...this.#jobCounts.list('schedule', states.schedules),
    ]
    return { ...states, counts }
  }

  /** A scrape reads all metrics in one synchronous run, which shares one snapshot. */
  #currentSnapshot(): Snapshot {
    if (this.#snapshot !== undefined) return this.#snapshot
    queueMicrotask(() => {
      this.#snapshot = undefined
    })
    // A scrape does not wait for the scan. The next one shows its result.
    this.#largestFolders.find().catch(() => {})
    this.#snapshot = {
      ...this.peer.inspect(),
      leaderChanges: this.#leaderChanges,
      sessionExpirations: this.#sessionExpirations,
      lockWaiters: this.#lockWaiters,
      isZoneCritical: dependsOnZone(this.peer),
      risks: internalsOf(this.peer)?.observer.risks() ?? [],
      largestFolders: this.#largestFolders.latest,
    }
    return this.#snapshot
  }

  readonly #onLeader = ({ leader }: PeerEvents['leader:change'][0]): void => {
    // Hearing from the same leader again after a silence is no change.
    if (leader === undefined || leader.term === this.#leaderTerm) return
    this.#leaderTerm = leader.term
    this.#leaderChanges++
  }

  readonly #onExpired = (): void => {
    this.#sessionExpirations++
  }

  readonly #subscriptions = [
    [
      writeChannel,
      this.#listener(({ durationMs, isOk }: WriteMessage) =>
        this.#record(writeDuration, durationMs / 1_000, { outcome: isOk ? 'ok' : 'error' }),
      ),
    ],
    [
      syncChannel,
      this.#listener(({ durationMs }: SyncMessage) =>
        this.#record(syncDuration, durationMs / 1_000, {}),
      ),
    ],
    [lockChannels.start, this.#listener((wait: LockWait) => this.#onWaitStart(wait))],
    [lockChannels.asyncStart, this.#listener((wait: LockWait) => this.#onWaitEnd(wait))],
    [jobChannel, this.#listener((event: JobEvent) => this.#onJob(event))],
  ] as const

  #onJob(event: JobEvent): void {
    const labels = this.#jobCounts.add(event)
    if (event.outcome !== 'skipped') this.#record(jobDuration, event.durationMs / 1_000, labels)
  }

  #onWaitStart(wait: LockWait): void {
    this.#waitingSince.set(wait, clock.now())
    this.#countWaiters(wait.mode, 1)
  }

  #onWaitEnd(wait: LockWait): void {
    const since = this.#waitingSince.get(wait)
    if (since === undefined) return
    this.#countWaiters(wait.mode, -1)
    const labels = { mode: wait.mode, outcome: 'error' in wait ? 'error' : 'ok' }
    this.#record(lockWaitDuration, (clock.now() - since) / 1_000, labels)
  }

  #countWaiters(mode: string, change: number): void {
    this.#lockWaiters.set(mode, (this.#lockWaiters.get(mode) ?? 0) + change)
  }

  /** Returns a subscriber that passes on this peer's messages. */
  #listener<Message extends { readonly peer: string | undefined }>(
    handle: (message: Message) => void,
  ): (message: unknown) => void {
    return (message) => {
      // A peer that restarts on its directory has the id of the stopped one.
      if ((message as Message).peer !== this.peer.id || isClosed(this.peer)) return
      try {
        handle(message as Message)
      } catch {
        // Node turns a subscriber's error into an uncaught exception. A lost sample is better.
      }
    }
  }
}
