/**
 * V1: with a connected majority, a write or read submitted after the faults stop completes within a
 * bound at every live peer. A peer whose session has ended may get one failure, and then retries.
 * On a LAN, a restarted device first waits until its previous session has timed out. A transfer to a
 * higher priority restarts that timeout, so each adds one to the bound.
 * The checker also measures the slowest operation and the longest time without a leader.
 */

import type { ClusterNotice } from '@quorate/cluster'
import { bounds } from '../../faults/plan.ts'
import type { Observer } from '../../observe/observer.ts'
import { isLeading, type ProcessRun } from '../../process-run.ts'
import type { Simulation } from '../../simulation.ts'
import type { Read, Write } from '../../workload/history.ts'
import type { Workload } from '../../workload/workload.ts'

interface Probe {
  readonly run: ProcessRun
  readonly since: number
  write: Write
  read: Read
  /** For each transfer that has delayed its session, the timeout that began again. */
  readonly restartedMs: number[]
}

/** The worst times of a run after its faults, in milliseconds of true time. */
export interface Recovery {
  /** The longest time in which no peer held a valid lease. */
  readonly leaderlessMs: number
  /** The longest time to complete a peer's first write and read, including retries. */
  readonly operationMs: number
}

export class Liveness implements Observer {
  readonly #simulation: Simulation
  readonly #workload: Workload
  readonly #probes: Probe[] = []
  /** When a leader was last seen, or when `start` was called. */
  #ledAt: number | undefined
  #leader: ProcessRun | undefined
  #leaderlessMs = 0
  #operationMs = 0

  constructor(simulation: Simulation, workload: Workload) {
    this.#simulation = simulation
    this.#workload = workload
  }

  /** Submits a write and a read at every live peer. Call it when all faults have ended. */
  start(): void {
    this.#ledAt = this.#simulation.world.now
    for (const run of this.#simulation.runs()) this.#ask(run)
  }

  get recovery(): Recovery {
    return { leaderlessMs: this.#leaderlessMs, operationMs: this.#operationMs }
  }

  /** Keeps running while an unanswered operation still has time. Call it before the verdict. */
  awaitProbes(): void {
    const { world } = this.#simulation
    const hasTime = (probe: Probe) =>
      probe.run.process.isAlive &&
      completedAt(probe) === Infinity &&
      world.now <= probe.since + boundOf(probe)
    this.#simulation.until(() => !this.#probes.some(hasTime), Infinity)
  }

  readonly onNotice = (leader: ProcessRun, notice: ClusterNotice): void => {
    if (notice.type !== 'transfer' || notice.outcome !== 'handed-over') return
    const { peers, plan } = this.#simulation
    const priorityOf = (id: string) => peers.find(({ run }) => run?.id === id)?.priority ?? 0
    if (!plan.isOnLan || priorityOf(notice.target) <= priorityOf(leader.id)) return
    const { state, settings } = leader.host.cluster
    for (const { run, restartedMs } of this.#probes) {
      const waits = run.host.cluster.state.session === undefined && state.sessions.of(run.id)
      // The priority can rise only so often, unless the leadership moves back and forth.
      if (waits && restartedMs.length < peers.length - 1)
        restartedMs.push(settings.timing.sessionTimeoutMs)
    }
  }

  /** Leases end between steps but start only in a step of the holder, so no gap is missed. */
  readonly onStep = (): void => {
    if (this.#ledAt === undefined) return
    if (this.#leader === undefined || !isLeading(this.#leader)) {
      this.#leader = this.#simulation.runs().find(isLeading)
    }
    if (this.#leader !== undefined) this.#noteLed()
  }

  readonly onVerdict = (): void => {
    if (this.#leader === undefined) this.#noteLed()
    for (const probe of this.#probes) {
      const { run, since, write, read } = probe
      if (!run.process.isAlive) continue
      const tookMs = completedAt(probe) - since
      this.#operationMs = Math.max(this.#operationMs, tookMs)
      if (tookMs <= boundOf(probe)) continue
      const wrote = `a write was ${JSON.stringify(write.result) ?? 'never answered'}`
      const answered = read.returnedAt === undefined ? 'never' : 'late'
      const text = `${run.name}: ${boundOf(probe)} ms after the faults ${wrote}`
      this.#simulation.report('V1', `${text}, a read was answered ${read.returnedAt ?? answered}`)
    }
  }

  #noteLed(): void {
    const { now } = this.#simulation.world
    this.#leaderlessMs = Math.max(this.#leaderlessMs, now - (this.#ledAt ?? now))
    this.#ledAt = now
  }

  #ask(run: ProcessRun): void {
    const application = this.#workload.application(run)
    const set = () => application.write((value) => ({ type: 'set', path: `/v/${run.name}`, value }))
    const get = () => application.read('get', '/v/1')
    const probe: Probe = {
      run,
      since: this.#simulation.world.now,
      write: set(),
      read: get(),
      restartedMs: [],
    }
    this.#probes.push(probe)
    const again = () => {
      if (!run.process.isAlive) return
      if (probe.write.result !== undefined && !isComplete(probe.write)) probe.write = set()
      // The workload may cancel all pending operations at this peer, including this read.
      if (probe.read.isWithdrawn) probe.read = get()
      this.#simulation.world.after(200, again)
    }
    again()
  }
}

function boundOf({ restartedMs }: Probe): number {
  return restartedMs.reduce((sum, ms) => sum + ms, bounds.operationMs)
}

function completedAt({ write, read }: Probe): number {
  const wroteAt = isComplete(write) ? write.returnedAt : undefined
  return Math.max(wroteAt ?? Infinity, read.returnedAt ?? Infinity)
}

/** Whether the write was ordered and answered. A `store-full` error counts as an answer. */
export function isComplete({ result }: Write): boolean {
  if (result === undefined || result.ok) return result !== undefined
  return 'error' in result && result.error.code === 'store-full'
}
