/**
 * Tracks whether a quorum is available, as far as one peer can know. That requires a leader, which
 * implies a majority of the voters, and a majority with free disk space. Voters and learners use
 * the same rules:
 *
 * - The quorum is available as soon as this peer is elected by a majority or learns of a leader.
 * - It is lost after two continuous election timeouts without a known leader, or with too many
 *   full disks. (With full disks the leader stays, because no other can be elected, but writes
 *   nothing.) A leader steps down within one lease once no majority acknowledges it. A follower
 *   drops a silent leader after one election timeout, and a crashed one when the evidence arrives.
 *   An election among connected voters fits into the remaining time, so a failover does not count
 *   as a loss.
 * - No loss is reported before the first quorum of this process run.
 *
 * This is not one of the state machines, and none of them depends on it.
 */
import { type Clock, type PeerId, safetyPeriodOf, type Timing } from '@quorate/kernel'

const electionTimeoutsUntilLost = 2
const stepsPerElectionTimeout = 4

export interface QuorumWatchOptions {
  readonly clock: Clock
  readonly timing: Pick<Timing, 'electionTimeoutMs' | 'sessionTimeoutMs' | 'safetyPeriodMs'>
  /** Called when the quorum is lost or regained. */
  readonly onChange: (isAvailable: boolean) => void
  /**
   * Resolves once all leader changes known so far have been delivered. If the function is absent or
   * returns undefined, they already have been.
   */
  readonly heard?: (() => Promise<void> | undefined) | undefined
}

export class QuorumWatch {
  readonly #options: QuorumWatchOptions
  #status: 'awaited' | 'available' | 'lost' = 'awaited'
  #disarm: (() => void) | undefined
  #isLeaderless = true
  #hasDiskSpace = true
  #endLeaderlessWait: (() => void) | undefined

  constructor(options: QuorumWatchOptions) {
    this.#options = options
  }

  get isAvailable(): boolean {
    return this.#status === 'available'
  }

  /** Whether no leader is currently known. */
  get isVacant(): boolean {
    return this.#isLeaderless
  }

  /**
   * Resolves to true if no leader appears for a whole safety period from now. By then every grant
   * by the last leader has expired, including those this peer never heard of. Messages are received
   * only while the event loop runs, so only that time counts, and the wait restarts after a stall.
   * Only one call may be pending at a time.
   */
  staysVacant(): Promise<boolean> {
    if (!this.#isLeaderless) return Promise.resolve(false)
    const { clock, timing } = this.#options
    const { electionTimeoutMs } = timing
    const periodMs = safetyPeriodOf(timing)
    const stepMs = electionTimeoutMs / stepsPerElectionTimeout
    return new Promise((resolve) => {
      let heardForMs = 0
      const wait = () => {
        const at = clock.now() + stepMs
        const disarm = clock.setTimer(at, () => {
          const lateMs = clock.now() - at
          if (lateMs > electionTimeoutMs) heardForMs = 0
          else if (lateMs <= stepMs) heardForMs += stepMs
          if (heardForMs < periodMs) return wait()
          this.#onceHeard(() => {
            this.#endLeaderlessWait = undefined
            resolve(true)
          })
        })
        this.#endLeaderlessWait = () => {
          this.#endLeaderlessWait = undefined
          disarm()
          resolve(false)
        }
      }
      wait()
    })
  }

  /**
   * Runs the callback once pending leader changes are delivered, unless one of them named a leader.
   */
  #onceHeard(callback: () => void): void {
    const heard = this.#options.heard?.()
    if (heard === undefined) return callback()
    const leaderless = this.#endLeaderlessWait
    void heard.then(() => {
      if (this.#endLeaderlessWait === leaderless) callback()
    })
  }

  /** Called when the known leader changes. */
  onLeader(leader: PeerId | undefined): void {
    this.#isLeaderless = leader === undefined
    if (!this.#isLeaderless) this.#endLeaderlessWait?.()
    this.#review()
  }

  /**
   * Records whether a majority of the voters has free disk space. Matters only while there is a
   * leader.
   */
  onDiskSpace(hasDiskSpace: boolean): void {
    if (hasDiskSpace === this.#hasDiskSpace) return
    this.#hasDiskSpace = hasDiskSpace
    this.#review()
  }

  #review(): void {
    if (this.#isLeaderless || !this.#hasDiskSpace) {
      const { electionTimeoutMs } = this.#options.timing
      if (this.isAvailable && this.#disarm === undefined)
        this.#arm(electionTimeoutsUntilLost * electionTimeoutMs)
      return
    }
    this.#disarm?.()
    this.#disarm = undefined
    const isRegained = this.#status === 'lost'
    this.#status = 'available'
    if (isRegained) this.#options.onChange(true)
  }

  stop(): void {
    this.#disarm?.()
    this.#disarm = undefined
    this.#endLeaderlessWait?.()
  }

  #arm(forMs: number): void {
    const { clock, timing } = this.#options
    const at = clock.now() + forMs
    this.#disarm = clock.setTimer(at, () => {
      // This process was stalled, so first receive the messages that were sent to it meanwhile.
      if (clock.now() - at > timing.electionTimeoutMs) return this.#arm(timing.electionTimeoutMs)
      this.#disarm = undefined
      this.#status = 'lost'
      this.#options.onChange(false)
    })
  }
}
