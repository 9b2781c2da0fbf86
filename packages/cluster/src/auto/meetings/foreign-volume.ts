/**
 * Keeps a disk from another cluster from stopping the cluster that works here (rule 8).
 *
 * For example, a and b are production, and c gets the disk of a younger staging cluster whose sole
 * voter it was. The last row of the table would let c win, and both sides must reach the same ruling.
 * But a cluster stops only for a winner that has a leader. So c asks its list before it campaigns. If
 * most of the list answers from a working cluster, c holds nothing until an operator chooses, or that
 * cluster is gone.
 */
import { type Address, type Instant, safetyPeriodOf, type Timing } from '@quorate/kernel'
import { type Census, type CensusResult, promiseMsOf } from '../../census/census.ts'
import type { ClusterParts } from '../../routing/parts.ts'
import type { ReplicaStatus } from '../../wire/replica-status.ts'
import * as clause from '../clauses/index.ts'
import type { Listing } from '../listing.ts'
import { ruling } from './precedence.ts'
import type { OwnSide, Rivals, Verdict } from './rivals.ts'

/** Silent addresses get this many steps, which add up to half a safety period. */
const askingSteps = 8
/** A majority that has started together with this replica gets this many to elect its leader. */
const electionSteps = 32
/** For how many safety periods the other cluster may be down, as in a restart of its replicas. */
const restartPeriods = 6

export interface ForeignVolumeOptions {
  readonly parts: ClusterParts
  readonly address: Address
  readonly listing: Listing
  readonly census: Census
  readonly rivals: Rivals
}

export class ForeignVolume {
  /** Whether this replica must not campaign yet. It votes meanwhile. */
  isAsking: boolean
  readonly #options: ForeignVolumeOptions
  /** Whether this replica has started from a voter's disk, and has had no leader since. */
  #isReturning: boolean
  /** Time is counted in steps, because a process that is busy starting hears no answer. */
  #steps = 0
  #stepAt: Instant | undefined
  #wait: { readonly rival: ReplicaStatus; readonly seenAt: Instant } | undefined

  constructor(options: ForeignVolumeOptions) {
    const { id, state } = options.parts
    this.#options = options
    this.isAsking = this.#isReturning = state.configuration?.voters.includes(id) === true
  }

  get deadline(): Instant | undefined {
    if (this.#wait === undefined) return this.isAsking ? this.#stepAt : undefined
    return this.#wait.seenAt + restartMsOf(this.#options.parts.timing)
  }

  /** Returns the verdict to wait, if there is one. `side` describes this replica. */
  judge(side: () => OwnSide, now: Instant): Verdict | undefined {
    if (!this.#isReturning) return undefined
    const { parts, rivals } = this.#options
    const own = side()
    const { cluster, hasLeader } = own.status
    if (hasLeader || cluster === undefined || own.kept === cluster.id) {
      this.isAsking = this.#isReturning = false
      this.#wait = undefined
      return undefined
    }
    const winsByLastRow = (other: ReplicaStatus) => {
      const { isWon, reason } = ruling(own.status, other, own)
      return isWon && reason === 'arbitrary'
    }
    if (this.#wait !== undefined) {
      const rival = rivals.statuses.find(winsByLastRow)
      // That cluster may have restarted behind a partition.
      if (rival !== undefined || this.#examine(now).silent.length > 0)
        this.#wait = { rival: rival ?? this.#wait.rival, seenAt: now }
      const restartMs = restartMsOf(parts.timing)
      if (!clause.waitForRestarts({ now, seenAt: this.#wait.seenAt, restartMs }))
        this.#wait = undefined
    } else if (this.isAsking || !rivals.isEmpty) this.#ask(own.status, winsByLastRow, now)
    return this.#wait && { rival: this.#wait.rival, joins: false, isOutnumbered: true }
  }

  #ask(own: ReplicaStatus, winsByLastRow: (other: ReplicaStatus) => boolean, now: Instant): void {
    const { parts, listing } = this.#options
    const { findings, silent } = this.#examine(now)
    const answers = findings.flatMap(({ status }) => status ?? [])
    const listed = listing.addresses.size
    const clusters = [...Map.groupBy(answers, ({ cluster }) => cluster?.id).values()]
    // A follower may not know yet that its cluster has data, so one answer speaks for all.
    const [losing = []] = clusters
      .filter((same) => same.some(winsByLastRow))
      .sort((a, b) => b.length - a.length)
    const rival = losing.find(({ hasLeader }) => hasLeader)
    const facts = { listed, answering: losing.length, isWorking: rival !== undefined }
    if (rival && clause.yieldingToMajority(facts)) this.#wait = { rival, seenAt: now }

    if (now >= (this.#stepAt ?? now)) {
      this.#steps++
      this.#stepAt = now + promiseMsOf(parts.timing) / askingSteps
    }
    const isMost = (count: number) => 2 * count > listed
    const ours = answers.filter(({ cluster }) => cluster?.id === own.cluster?.id)
    const doubtful = findings.length + silent.length - ours.length
    const isOpen = listing.readAt === Number.NEGATIVE_INFINITY || isMost(doubtful)
    const maxSteps = isMost(losing.length) ? electionSteps : askingSteps
    this.isAsking &&= this.#wait === undefined && isOpen && this.#steps <= maxSteps
  }

  #examine(now: Instant): CensusResult {
    const { address, listing, census } = this.#options
    return census.examine(new Set([...listing.addresses].filter((one) => one !== address)), now)
  }
}

function restartMsOf(timing: Timing): number {
  return restartPeriods * safetyPeriodOf(timing)
}
