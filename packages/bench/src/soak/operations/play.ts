/** Plays one history. It takes each step as soon as the conditions of the promise allow it. */
import { setTimeout as delay } from 'node:timers/promises'
import { majority } from '@quorate/kernel'
import { monotonicMs } from '@quorate/test-support/monotonic'
import type { Departure, Drain, History } from './history.ts'
import { Judge, maxGapMs, periodMs } from './judge.ts'
import { Machines, type Replica } from './machines.ts'

/** Longer than a first start, a stop with its drain, and any wait for enough replicas. */
const stuckMs = 90_000

/** A peer without `bootstrap` may be a script, until it has run for this long. */
const replicaAfterMs = 6 * periodMs

export class Play {
  readonly judge = new Judge()
  readonly #history: History
  readonly #machines: Machines
  readonly #log: (text: string) => void
  #goneAt = Number.NEGATIVE_INFINITY

  constructor(program: string, history: History, log: (text: string) => void) {
    this.#history = history
    this.#log = log
    this.#machines = new Machines(program, history, {
      onMessage: (replica, message) => {
        this.judge.onMessage(replica, message, monotonicMs())
        if (message.type === 'ready') log(`${replica.name} is ready`)
        if (message.type === 'warning') log(`${replica.name} warns: ${message.text}`)
      },
      onExit: (replica) => {
        if (replica.isSignalled) this.#goneAt = monotonicMs()
        this.judge.onExit(replica)
        log(`${replica.name} has exited`)
      },
    })
  }

  /** Rejects with the first problem. */
  async run(): Promise<void> {
    const { initial, steps, voters } = this.#history
    try {
      for (const { machine } of initial) this.#machines.list(machine, true, 0)
      for (const step of initial) this.#machines.start(step)
      await this.#until('the first start', () => {
        return this.#areAllReady() && this.judge.voters.length === voters
      })
      this.judge.watch(monotonicMs())
      for (const step of steps) {
        if (step.type === 'start') {
          await this.#untilGone(step.machine)
          this.#log(JSON.stringify(step))
          this.#machines.start(step)
        } else if (step.type === 'drain') await this.#drain(step)
        else await this.#depart(step)
      }
      await this.#checkEnd()
    } finally {
      await this.#machines.remove()
    }
  }

  async #drain(step: Drain): Promise<void> {
    const replica = this.#machines.running.get(step.machine) as Replica
    const mayDrain = () => replica.readyAt !== undefined && this.#leavesEnough(replica)
    await this.#until(`enough replicas beside ${replica.name}`, mayDrain)
    this.#log(JSON.stringify(step))
    await this.#beginJob(replica, step.jobMs)
    replica.isDraining = true
    replica.child.send({ type: 'drain' })
  }

  /** Does not wait for the end of a stop, so that the next starts happen beside it. */
  async #depart(step: Departure): Promise<void> {
    const { type, machine, jobMs, delistedAfterMs } = step
    const replica = this.#machines.running.get(machine) as Replica
    await this.#untilGone()
    const mayGo = () => monotonicMs() >= this.#goneAt + 2 * periodMs && this.#leavesEnough(replica)
    await this.#until(`enough replicas beside ${replica.name}`, mayGo)
    this.#log(JSON.stringify(step))
    await this.#beginJob(replica, jobMs)
    replica.isSignalled = true
    replica.child.signal(type === 'kill' ? 'SIGKILL' : 'SIGTERM')
    if (delistedAfterMs !== undefined) {
      replica.child.process.once('exit', () => this.#machines.list(machine, false, delistedAfterMs))
    }
    if (type === 'kill') await this.#untilGone()
  }

  async #beginJob({ child, readyAt }: Replica, ms: number): Promise<void> {
    if (ms > 0 && readyAt !== undefined) await child.ask({ type: 'job', ms }, 'working')
  }

  /**
   * Waits for the exit of the signalled process of this machine, or of any. It then waits for a write,
   * because a machine that returns at once would hide a lost majority.
   */
  async #untilGone(machine?: number): Promise<void> {
    const { running } = this.#machines
    const isStopping = () =>
      [...running].some(([one, { isSignalled }]) => isSignalled && one === (machine ?? one))
    await this.#until('the end of a stop', () => !isStopping())
    await this.#until('a write', () => this.judge.wroteSince > this.#goneAt, 2 * maxGapMs)
  }

  #leavesEnough(leaving: Replica): boolean {
    const counts = (one: Replica) =>
      one !== leaving &&
      one.readyAt !== undefined &&
      !one.isDraining &&
      !one.isSignalled &&
      (one.hasBootstrap || monotonicMs() >= (one.caughtUpAt ?? one.readyAt) + replicaAfterMs)
    return this.#replicas.filter(counts).length >= majority(this.#history.voters)
  }

  async #checkEnd(): Promise<void> {
    await this.#untilGone()
    // The leader may still remove the last machine that went, and the majority must outlast that.
    const isOver = () => this.#areAllReady() && monotonicMs() >= this.#goneAt + 2 * periodMs
    await this.#until('the last starts', isOver)
    await this.#until('a last write', () => this.judge.wroteSince > this.#goneAt + 2 * periodMs)
    const expected = [...this.judge.written]
    for (const replica of this.#replicas) {
      const { keys } = await replica.child.ask({ type: 'read' }, 'keys')
      this.judge.checkKeys(replica, expected, keys)
    }
  }

  get #replicas(): Replica[] {
    return [...this.#machines.running.values()]
  }

  #areAllReady(): boolean {
    return this.#replicas.every(({ readyAt }) => readyAt !== undefined)
  }

  async #until(what: string, holds: () => boolean, limitMs = stuckMs): Promise<void> {
    for (const endsAt = monotonicMs() + limitMs; ; await delay(50)) {
      this.judge.check(this.#replicas, monotonicMs())
      if (holds()) return
      if (monotonicMs() > endsAt) throw new Error(`waited ${limitMs / 1_000} s for ${what}`)
    }
  }
}
