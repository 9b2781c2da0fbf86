/** Injects faults into the processes of a run, usually into the current holder. */
import { until } from '@quorate/test-support/until'
import type { Actor } from './actor.ts'
import type { Fleet } from './fleet.ts'
import { type Cut, cuts } from './network.ts'

const ofProcesses = ['stop', 'long-stop', 'kill', 'block'] as const
export type FaultKind = (typeof ofProcesses)[number] | Cut
/** How many faults of each kind hit a holder. Omits kinds that this machine does not support. */
export type FaultCounts = Readonly<Partial<Record<FaultKind, number>>>

/** A majority must stay healthy, or there is no progress. */
const maxFaulty = 2
/** Long enough for even the leader to lose its hold: the session timeout plus an election. */
const longMs = 8_000
const withinMs = 60_000

export interface FaultInjectorOptions<Reported> {
  /** Returns the last known holder. */
  readonly holder: () => Actor<Reported> | undefined
  /** The maximum length of a stop. @default 30000 */
  readonly maxStopMs?: number | undefined
  /** A number from 0 to 1. @default Math.random */
  readonly random?: (() => number) | undefined
  /** Whether the run can end early. */
  readonly isEnough: () => boolean
}

export class FaultInjector<Reported> {
  readonly #fleet: Fleet<Reported>
  readonly #options: FaultInjectorOptions<Reported>
  readonly #met: Partial<Record<FaultKind, number>>
  readonly #random: () => number
  #under: Promise<void>[] = []

  constructor(fleet: Fleet<Reported>, options: FaultInjectorOptions<Reported>) {
    this.#fleet = fleet
    this.#options = options
    this.#random = options.random ?? Math.random
    const kinds = fleet.network === undefined ? ofProcesses : [...ofProcesses, ...cuts]
    this.#met = Object.fromEntries(kinds.map((kind) => [kind, 0]))
  }

  get met(): FaultCounts {
    return { ...this.#met }
  }

  /** The supported fault kinds, long ones first. */
  get kinds(): readonly FaultKind[] {
    const all = Object.keys(this.#met) as FaultKind[]
    return all.toSorted((a, b) => Number(b.includes('-')) - Number(a.includes('-')))
  }

  /**
   * Injects each fault in `first` into a holder, then random ones for `seconds`. Awaits them all.
   */
  async run(first: readonly FaultKind[], seconds: number): Promise<void> {
    const endsAt = performance.now() + seconds * 1_000
    const left = [...first]
    while ((left.length > 0 || performance.now() < endsAt) && !this.#options.isEnough()) {
      await this.#begin(left.shift() ?? this.#pick())
      await this.#pause(this.#between(100, 800))
    }
    await Promise.all(this.#under)
  }

  /** Starts a fault once few enough processes are faulty. */
  async #begin(kind: FaultKind): Promise<void> {
    const isFree = () =>
      this.#fleet.actors.filter(({ isTroubled }) => isTroubled).length < maxFaulty
    await this.#until('few enough processes are faulty', isFree)
    const actor = await this.#victim((this.#met[kind] ?? 0) > 0)
    if (actor === undefined) return
    const isFirst = this.#met[kind] === 0
    if (this.#options.holder() === actor) this.#met[kind] = (this.#met[kind] ?? 0) + 1
    this.#under.push(actor.during(() => this.#happen(kind, actor, isFirst)))
  }

  /** Picks a target, usually the current holder. Returns undefined if the run is ending. */
  async #victim(mayBeAnyPeer: boolean): Promise<Actor<Reported> | undefined> {
    const well = this.#fleet.actors.filter(({ isTroubled }) => !isTroubled)
    if (mayBeAnyPeer && this.#random() < 0.15)
      return well[Math.floor(this.#between(0, well.length))]
    let holder: Actor<Reported> | undefined
    await this.#until('a healthy process holds it', () => {
      holder = this.#options.holder()
      return holder !== undefined && !holder.isTroubled
    })
    return holder?.isTroubled === false ? holder : undefined
  }

  /** The first of a kind lasts long enough for a session to end. */
  async #happen(kind: FaultKind, actor: Actor<Reported>, isFirst: boolean): Promise<void> {
    const { maxStopMs = 30_000 } = this.#options
    const long = this.#between(longMs, Math.max(longMs + 1_000, maxStopMs))
    switch (kind) {
      case 'stop':
      case 'long-stop':
        actor.signal('SIGSTOP')
        await this.#pause(kind === 'stop' ? this.#between(50, longMs) : long)
        return actor.signal('SIGCONT')
      case 'block': {
        const ms = this.#between(50, longMs + 2_000)
        actor.order({ type: 'block', ms })
        // The process recovers when its event loop resumes, and then receives the queued messages.
        return await this.#pause(ms)
      }
      case 'kill':
        return await this.#kill(actor)
      case 'cut':
      case 'cut-sending':
      case 'cut-hearing':
        actor.order({ type: 'stay' })
        this.#fleet.network?.cut(actor.number, kind)
        await this.#pause(isFirst ? this.#between(longMs, longMs + 1_000) : this.#between(50, long))
        this.#fleet.network?.heal(actor.number)
        return actor.order({ type: 'go' })
    }
  }

  async #kill(actor: Actor<Reported>): Promise<void> {
    await actor.kill()
    await this.#pause(this.#between(50, 2_000))
    if (this.#options.isEnough()) return
    actor.start()
    this.#fleet.introduce()
    await this.#until(`${actor.name} is back`, () => actor.isReady)
  }

  #pick(): FaultKind {
    const { kinds } = this
    return kinds[Math.floor(this.#between(0, kinds.length))] ?? 'stop'
  }

  #between(from: number, to: number): number {
    return from + (to - from) * this.#random()
  }

  async #pause(ms: number): Promise<void> {
    const end = performance.now() + ms
    await this.#until('time passes', () => performance.now() >= end)
  }

  async #until(what: string, holds: () => boolean): Promise<void> {
    await until(what, () => this.#options.isEnough() || holds(), withinMs)
  }
}
