/**
 * Skips time in a test cluster, in one of two ways.
 *
 * A step moves the peers' clock to its next timer, so every heartbeat and timeout takes place. A
 * jump moves only the jobs' clock, and the protocols do not notice it. That is equivalent while the
 * cluster is steady: every fault has had its effects, and further heartbeats would change nothing.
 */

import { realTime } from '@quorate/peer'
import { stoppedError } from '@quorate/peer/internal'
import { ClusterClock } from './cluster-clock.ts'
import { JobClock } from './job-clock.ts'
import { JobTracker } from './job-tracker.ts'
import type { TestPeer } from './test-peer.ts'
import { TtlKeys } from './ttl-keys.ts'

/** A jump in the middle of an exchange of messages would make it seem to take hours. */
const maxTurnsBeforeJump = 512

export interface Skip {
  readonly limitMs: number
  /** Whether schedules, delays and backoffs move too. */
  readonly movesJobs?: boolean
  /** How long the effects of a fault take. Without it, the skip never jumps. */
  readonly settleMs?: number | undefined
}

/** The time in the log counts whole milliseconds. */
const logTimeStepMs = 1

export class Timeline {
  readonly clock = new ClusterClock()
  readonly jobClock = new JobClock()
  readonly jobs = new JobTracker()
  readonly #peers: () => readonly TestPeer[]
  readonly #patienceMs: number
  readonly #ttlKeys = new TtlKeys(this.jobClock, () => this.#leader())
  #jumpsFrom = Number.NEGATIVE_INFINITY
  #jumpedMs = 0
  /** The peers' last known condition, and since when they have been in it, by their clock. */
  #condition = ''
  #changedAt = Number.NEGATIVE_INFINITY
  #isStopped = false

  constructor(peers: () => readonly TestPeer[], patienceMs = 250) {
    this.#peers = peers
    this.#patienceMs = patienceMs
  }

  /** How far `now()` is ahead of the peers' clock. */
  get jumpedMs(): number {
    return this.#jumpedMs
  }

  now(): number {
    return this.clock.now() + this.#jumpedMs
  }

  /** Notes that the cluster has started without a fault, so nothing needs to settle. */
  markSteady(): void {
    this.#condition = this.#currentCondition()
  }

  /** Notes a fault that the peers cannot show yet. */
  markFault(): void {
    this.#changedAt = this.clock.now()
  }

  stop(): void {
    this.#isStopped = true
    this.jobClock.stop()
  }

  /** Skips until the condition holds or the limit is reached. Returns the condition's last value. */
  async skipUntil<T>(condition: () => T, { limitMs, movesJobs, settleMs }: Skip): Promise<T> {
    const end = this.now() + limitMs
    const jobsEnd = this.jobClock.dateNow() + limitMs
    const patience = this.jobs.patience(this.#patienceMs)
    let hasFired = false
    for (let isLast = false; ;) {
      await this.clock.drain(settleMs === undefined ? undefined : maxTurnsBeforeJump)
      if (this.#isStopped) throw stoppedError()
      const value = condition()
      if (value) return value
      const leftMs = Math.max(end - this.now(), 0)
      if (movesJobs && (hasFired || leftMs > 0) && patience.shouldWait()) {
        await new Promise<void>((resolve) => realTime.setTimeout(resolve, 1))
        continue
      }
      if (isLast) return value
      const isSteady = settleMs !== undefined && this.#isSteady(settleMs)
      if (isSteady && this.#ttlKeys.track()) this.#jumpsFrom = this.clock.now() + logTimeStepMs
      const isJump = isSteady && this.clock.now() >= this.#jumpsFrom
      let mostMs = movesJobs ? Math.min(leftMs, this.jobClock.untilNextMs) : leftMs
      if (isSteady && !isJump) mostMs = Math.min(mostMs, logTimeStepMs)
      if (isJump) this.#jump(mostMs)
      const skippedMs = isJump ? mostMs : this.clock.skip(mostMs)
      isLast = skippedMs === leftMs || this.now() >= end
      if (!movesJobs) continue
      // The wall clock counts whole milliseconds, and must not end one short.
      const shortMs = isLast ? jobsEnd - this.jobClock.dateNow() : 0
      if (this.jobClock.skip(Math.max(skippedMs, shortMs))) hasFired = true
    }
  }

  /** The rates of a queue's groups count log time, so that jumps too while one has an open window. */
  #jump(ms: number): void {
    this.#jumpedMs += ms
    const leader = this.#leader()
    const queues = [...(leader?.copy().queues ?? [])]
    if (queues.some(({ groups }) => groups.wakeAt !== undefined)) leader?.skipLogTime(ms)
  }

  #isSteady(settleMs: number): boolean {
    const condition = this.#currentCondition()
    if (condition !== this.#condition) this.markFault()
    this.#condition = condition
    if (this.clock.now() < this.#changedAt + settleMs) return false
    const peers = this.#peers()
    const connected = peers.filter(isConnected)
    const revisions = new Set(connected.map(({ peer }) => peer.state.cursor.revision))
    // Only the leader's own clock can end a lease whose holder no longer renews it.
    const leases = [...(this.#leader()?.copy().leases.alive() ?? [])]
    return revisions.size <= 1 && (leases.length === 0 || connected.length === peers.length)
  }

  #currentCondition(): string {
    const conditionOf = ({ peer, process }: TestPeer) => {
      const { id, status } = peer.state.session
      return process.hasEnded || process.isPaused || [peer.term, id, status]
    }
    return this.#peers().map(conditionOf).join()
  }

  #leader(): TestPeer | undefined {
    return this.#peers().find((one) => isConnected(one) && one.peer.isLeader)
  }
}

function isConnected({ peer, process }: TestPeer): boolean {
  return !process.hasEnded && !process.isPaused && peer.state.session.isHeld
}
