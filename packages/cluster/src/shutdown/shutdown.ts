/**
 * Graceful shutdown. A leader first transfers leadership. The peer then closes its session through
 * the log, which releases everything it held immediately, and leaves. If the transfer takes long, the
 * leader closes its session meanwhile, and stays for as long as `Succession` needs it.
 *
 * A voter that leaves permanently first gives up its vote: it announces that it is retiring and
 * waits until the leader removes it. It waits longer than the leader counts on it (`VoterPlanner`), and
 * restarts the wait when the leader or voter set changes. Otherwise it could leave just when it is
 * needed.
 *
 * A voter that keeps its vote, and whose exit would break the majority, waits briefly for other
 * voters that are also stopping. So when a whole cluster is stopped, all its sessions' keys are
 * removed. The order of leaving comes from the log, which orders all session closes, and not from
 * gossip. Two voters therefore never both believe that the other one stays. Such a voter waits longer
 * while other peers finish their jobs (`DrainWait`), or while a replica takes its vote (`awaitsVoteMove`).
 */
import type { ElectionEffect } from '@quorate/election'
import {
  type Instant,
  majority,
  type PeerId,
  type PeriodTiming,
  safetyPeriodOf,
  type Timing,
} from '@quorate/kernel'

/**
 * A transfer takes up to ten rounds, followed by an election. After this many, shutdown continues
 * anyway.
 */
const transferRounds = 12
const closeMs = 2_000
const lingerMs = 1_000

/** How long a retiring voter waits when there is no leader to remove it. */
const leaderlessMs = 3_000

/**
 * A leader needs somewhat more than a safety period to give up on a voter that does not answer.
 */
const retirePeriods = 2

/** The limit on the total wait, which endless leader changes would otherwise restart forever. */
const maxRetirePeriods = 6

const leaveMs = 300

/** How often a leader without a transfer target looks for one again. */
const retryTransferMs = 100

/** Time for the latest commit to reach the other peers before the links close. */
const settleMs = 50

export type ShutdownStep =
  | { readonly type: 'hand-over'; readonly to: PeerId }
  | { readonly type: 'close-session' | 'leave-membership' | 'gone' }

export interface ShutdownView {
  readonly id: PeerId
  /** The latest committed voter set. */
  readonly voters: readonly PeerId[]
  /** Whether a voter's session is open in the replicated state. */
  readonly hasSession: (peer: PeerId) => boolean
  /** Whether `peer` has left permanently. */
  readonly hasRetired: (peer: PeerId) => boolean
  readonly leader: PeerId | undefined
  /** The latest configuration in the log, committed or not. */
  readonly configuration: { readonly voters: readonly PeerId[] } | undefined
  /**
   * The voter to transfer leadership to; undefined if there is none or this peer is not the leader.
   */
  readonly transferee: () => PeerId | undefined
  /** Whether this peer has led, and no successor can do without it yet. @default false */
  readonly needsSuccessor?: boolean
  /** Whether there is no other voter, and no peer that could become one. */
  readonly isAlone: () => boolean
  /** Until when other peers need this peer's vote; undefined if they do not. */
  readonly neededUntil?: () => Instant | undefined
}

export interface ShutdownOptions {
  readonly timing: Pick<Timing, 'roundMs'> & PeriodTiming
  /** Whether the peer leaves permanently and gives up its vote. */
  readonly retires: boolean
}

/** One peer's graceful shutdown. Created on `leave`, and ticked after every step. */
export class Shutdown {
  readonly #retires: boolean
  readonly #transferMs: number
  readonly #retireMs: number
  readonly #maxRetireMs: number
  #phase: 'staying' | 'transferring' | 'closing' | 'lingering' | 'leaving' | 'gone' = 'staying'
  #phaseEndsAt: Instant
  #retryAt: Instant | undefined
  #hasTransferred = false
  #retiresUntil: Instant
  /** The leader and configuration under which a retiring peer is waiting to be removed. */
  #waitsOn: Pick<ShutdownView, 'leader' | 'configuration'> | undefined
  /** When the latest commit will have been sent; undefined until this peer may leave. */
  #settledAt: Instant | undefined
  /** While it is set, it replaces the end of the phase. */
  #neededUntil: Instant | undefined

  constructor(now: Instant, { timing, retires }: ShutdownOptions) {
    this.#retires = retires
    this.#transferMs = transferRounds * timing.roundMs
    this.#phaseEndsAt = now + this.#transferMs
    this.#retireMs = retirePeriods * safetyPeriodOf(timing)
    this.#maxRetireMs = maxRetirePeriods * safetyPeriodOf(timing)
    this.#retiresUntil = now
  }

  deadline(): Instant | undefined {
    if (this.#phase === 'gone') return undefined
    const endsAt = this.#neededUntil ?? this.#phaseEndsAt
    return this.#settledAt ?? Math.min(endsAt, this.#retryAt ?? endsAt)
  }

  /** Ends the transfer phase when a new leader is known or the transfer fails. */
  onElection(effects: readonly ElectionEffect[], now: Instant): void {
    if (this.#phase !== 'transferring') return
    for (const effect of effects) {
      if (effect.type === 'transfer') {
        if (effect.outcome === 'handed-over') this.#hasTransferred = true
        else this.#phaseEndsAt = now
      } else if (effect.type === 'leader' && effect.leader !== undefined && this.#hasTransferred) {
        this.#phaseEndsAt = now
      }
    }
  }

  /** Called when the session is closed, or if there is none. */
  closed(now: Instant): void {
    if (this.#phase !== 'closing') return
    this.#phase = 'lingering'
    this.#phaseEndsAt = now + lingerMs
    this.#retiresUntil = now + this.#maxRetireMs
    if (this.#retires) this.#retryAt = now + retryTransferMs
  }

  /**
   * Called when the leave message has been gossiped. Returns true if that completes the shutdown.
   */
  left(): boolean {
    if (this.#phase !== 'leaving') return false
    this.#phase = 'gone'
    return true
  }

  /** Returns the next step, if one is due. */
  tick(now: Instant, view: ShutdownView): ShutdownStep | undefined {
    if (this.#phase === 'staying') return this.#transfer(now, view)
    if (this.#phase === 'transferring') {
      return now < this.#phaseEndsAt ? undefined : this.#close(now)
    }
    if (this.#phase === 'closing' && now >= this.#phaseEndsAt) this.closed(now)
    if (this.#phase === 'lingering') return this.#linger(now, view)
    if (this.#phase !== 'leaving' || now < this.#phaseEndsAt) return undefined
    this.#phase = 'gone'
    return { type: 'gone' }
  }

  #transfer(now: Instant, view: ShutdownView): ShutdownStep | undefined {
    const transferee = view.transferee()
    if (transferee === undefined) {
      return view.needsSuccessor && now < this.#phaseEndsAt ? undefined : this.#close(now)
    }
    this.#phase = 'transferring'
    this.#phaseEndsAt = now + this.#transferMs
    return { type: 'hand-over', to: transferee }
  }

  #close(now: Instant): ShutdownStep {
    this.#phase = 'closing'
    this.#phaseEndsAt = now + closeMs
    return { type: 'close-session' }
  }

  #linger(now: Instant, view: ShutdownView): ShutdownStep | undefined {
    if (this.#retires && this.#settledAt === undefined) this.#restartWait(now, view)
    if (view.needsSuccessor) this.#retryAt ??= now + retryTransferMs
    const mayLeave = this.#retires ? mayRetire(view) : mayStop(view)
    this.#neededUntil = view.neededUntil?.()
    if (this.#neededUntil !== undefined) this.#settledAt = undefined
    else if (now >= this.#phaseEndsAt || mayLeave) this.#settledAt ??= now + settleMs
    // Keep waiting: a peer that just joined would be left without voters, or this peer became a
    // voter.
    else if (this.#retires) this.#settledAt = undefined
    if (this.#settledAt === undefined) return this.#retryTransfer(now, view)
    if (now < this.#settledAt) return undefined
    this.#phase = 'leaving'
    this.#phaseEndsAt = now + leaveMs
    this.#settledAt = undefined
    this.#retryAt = undefined
    return { type: 'leave-membership' }
  }

  #restartWait(now: Instant, { leader, configuration }: ShutdownView): void {
    const { leader: former, configuration: known } = this.#waitsOn ?? {}
    if (this.#waitsOn !== undefined && leader === former && configuration === known) return
    this.#waitsOn = { leader, configuration }
    const endsAt = now + (leader === undefined ? leaderlessMs : this.#retireMs)
    this.#phaseEndsAt = Math.min(endsAt, this.#retiresUntil)
  }

  /** Retries the transfer, because only a successor can renew sessions, or remove this voter. */
  #retryTransfer(now: Instant, { transferee }: ShutdownView): ShutdownStep | undefined {
    if (this.#retryAt === undefined || now < this.#retryAt) return undefined
    this.#retryAt = now + retryTransferMs
    const to = transferee()
    return to === undefined ? undefined : { type: 'hand-over', to }
  }
}

/**
 * Whether this peer is no longer a voter, or is the last possible one. The last voter never leaves
 * other peers without a voter.
 */
function mayRetire(view: ShutdownView): boolean {
  const { id, voters, configuration, isAlone, hasRetired } = view
  if (isLast(view)) return isAlone()
  // Every voter that could report this peer's removal has already left.
  if (voters.length > 1 && voters.every((voter) => voter === id || hasRetired(voter))) return true
  // An uncommitted configuration may make this peer a voter, and then it is needed.
  const latest = configuration?.voters ?? []
  return !voters.includes(id) && !latest.includes(id)
}

function isLast({ id, voters }: ShutdownView): boolean {
  return voters.length === 1 && voters.includes(id)
}

function mayStop({ id, voters, hasSession }: ShutdownView): boolean {
  if (!voters.includes(id)) return true
  const staying = voters.filter((voter) => voter !== id && hasSession(voter)).length
  return staying === 0 || staying >= majority(voters.length)
}
