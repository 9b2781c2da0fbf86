/**
 * Runs the checks in rounds, and tells of their risks. A check that fails or hangs finds nothing.
 * Only the leader asks other peers, and only over links that are open.
 */
import type { ReportedRisk } from '@quorate/cluster'
import type { Instant } from '@quorate/kernel'
import type { Member } from '@quorate/membership'
import type { AdminRequests } from '../admin/admin-requests.ts'
import type { PeerHost } from '../contract/peer-host.ts'
import { shortWindowMs } from './clock-comparison.ts'
import * as checks from './cluster-checks.ts'
import { RiskStates } from './risk-states.ts'
import { isBeyondLoopback, type SetUp } from './set-up.ts'
import { Survey } from './survey.ts'
import type { Finding } from './table.ts'

const timeoutMs = 2_000

/** The API server learns a pod's address a moment after its start. */
const podRound = 3

/** A process runs jobs if it has had one within this time. */
const recentJobMs = 60_000

const ignore = () => {}

export interface RiskPorts {
  readonly host: Pick<
    PeerHost,
    'name' | 'address' | 'clock' | 'cluster' | 'isDurable' | 'isAdopted' | 'dispatch'
  >
  readonly admin: Pick<AdminRequests, 'askReports'>
  /** Whether the peer drains or stops. It then keeps the risks that it has. */
  readonly isClosing: () => boolean
  /** The storage directory, while its files are gone. */
  readonly deletedDirectory: () => string | undefined
  readonly warn: (text: string, fields: object) => void
}

export class RiskWatch {
  readonly #ports: RiskPorts
  readonly #setUp: SetUp
  readonly #states: RiskStates
  readonly #survey: Survey
  readonly #stopped = new AbortController()
  /** The findings that hold until the process ends. */
  readonly #fixed: Finding[] = []
  readonly #jobs = new Set<object>()
  #jobAt: Instant = Number.NEGATIVE_INFINITY
  #machine: string | undefined
  #published = '[[],null]'
  #rounds = 0
  #cancel = ignore

  constructor(ports: RiskPorts, setUp: SetUp) {
    const { host, admin } = ports
    this.#ports = ports
    this.#setUp = setUp
    this.#states = new RiskStates(setUp.accepted)
    this.#survey = new Survey(host.clock, async (only) => {
      const request = { only, timeoutMs, probesLinks: false, isPassive: true }
      return (await admin.askReports(request))[0]
    })
  }

  get current(): readonly ReportedRisk[] {
    return this.#states.current
  }

  start(): void {
    const { hasAdopt, isDeployed, readMachine, checksAtStart } = this.#setUp
    const { isAdopted } = this.#ports.host
    if (!isDeployed) return
    if (hasAdopt && !isAdopted) {
      const fact = 'adopt is set, although the storage directory is no copy'
      this.#fixed.push({ name: 'adopt-left-set', fact })
    }
    for (const check of checksAtStart) this.#keep(check())
    readMachine().then((machine) => (this.#machine = machine), ignore)
    this.#schedule()
  }

  stop(): void {
    this.#stopped.abort()
    this.#cancel()
  }

  /** Notes a job, or a worker that waits for jobs, until the result is called. */
  noteJob(): () => void {
    const job = {}
    this.#jobs.add(job)
    return () => {
      this.#jobs.delete(job)
      this.#jobAt = this.#ports.host.clock.now()
    }
  }

  #keep(check: Promise<Finding[]>): void {
    check.then((findings) => this.#fixed.push(...findings), ignore)
  }

  #schedule(): void {
    if (this.#stopped.signal.aborted) return
    const { clock } = this.#ports.host
    this.#cancel = clock.setTimer(clock.now() + shortWindowMs, () => {
      void this.#round(clock.now())
        .catch(ignore)
        .then(() => this.#schedule())
    })
  }

  async #round(now: Instant): Promise<void> {
    const { host, isClosing, warn } = this.#ports
    if (isClosing()) return
    if (++this.#rounds === podRound)
      this.#keep(this.#setUp.checkPod(host.address, this.#stopped.signal))
    const ofCluster = await this.#checkAsLeader(now)
    if (isClosing()) return
    const begun = this.#states.update([...this.#checkSelf(now), ...ofCluster], now)
    const state = JSON.stringify([this.current, this.#machine])
    if (state !== this.#published)
      host.dispatch({ type: 'set-up', risks: this.current, machine: this.#machine })
    this.#published = state
    for (const { name, warning, remedy } of begun)
      warn(`${warning}; ${remedy}, or add '${name}' to acceptRisks`, { risk: name })
  }

  #checkSelf(now: Instant): Finding[] {
    const findings = [...this.#fixed]
    const directory = this.#ports.deletedDirectory()
    if (directory !== undefined) {
      const fact = `the storage directory ${directory} or some of its files were deleted, moved or replaced`
      findings.push({ name: 'deleted-storage', fact })
    }
    if ((this.#jobs.size > 0 || now - this.#jobAt < recentJobMs) && this.#setUp.lacksHandler()) {
      const fact = 'nothing handles SIGTERM in this process, which runs jobs'
      findings.push({ name: 'unhandled-sigterm', fact })
    }
    const isInMemory = this.#setUp.isReplica && !this.#ports.host.isDurable
    return isInMemory ? [...findings, ...checks.checkMixedStorage(this.#members())] : findings
  }

  async #checkAsLeader(now: Instant): Promise<Finding[]> {
    const { cluster, name, address, isDurable } = this.#ports.host
    const isLeader = () => cluster.election.role === 'leader'
    const members = isLeader() ? this.#members() : []
    const dueBy = this.#states.needsProof(now) ? Number.POSITIVE_INFINITY : now
    const answers = await this.#survey.refresh(members, dueBy, cluster.settings.timing.driftBound)
    const { configuration, replica } = cluster.state
    if (!isLeader() || configuration === undefined) return []
    return [
      ...checks.checkSpeeds(answers, name),
      ...checks.checkOffsets(answers),
      ...checks.checkList(answers),
      ...(isBeyondLoopback(address) ? checks.checkVoters(configuration.voters, answers) : []),
      ...(isDurable ? [] : checks.checkQueues(replica)),
    ]
  }

  /** A suspected member counts, so that a short stall ends no risk. */
  #members(): Member[] {
    const members = this.#ports.host.cluster.membership.members()
    return members.filter(({ status }) => status === 'alive' || status === 'suspect')
  }
}
