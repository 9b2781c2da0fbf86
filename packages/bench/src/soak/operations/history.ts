/** Draws a history of ordinary operations. Each departure leaves enough replicas for a majority. */
import { integerBelow, majority, seededRandom } from '@quorate/kernel'

/** How long the list of replicas may lag: the delay of its file, plus the peers' time to read that. */
export const lagMs = 5_000
const maxMachines = 7

/** `expect: 3` must be more than half of the processes that set it. */
const maxExpecting = 5

export interface Start {
  readonly type: 'start'
  readonly machine: number
  readonly disk: 'empty' | 'own'
  readonly hasBootstrap: boolean
  readonly listedAfterMs: number
}

export interface Departure {
  readonly type: 'stop' | 'kill'
  readonly machine: number
  /** The length of a job that begins just before the signal. */
  readonly jobMs: number
  /** Counts from the exit. Undefined if the machine stays listed, as in a reboot. */
  readonly delistedAfterMs: number | undefined
}

export interface Drain {
  readonly type: 'drain'
  readonly machine: number
  readonly jobMs: number
}

export type Step = Start | Departure | Drain

export interface History {
  readonly bootstrap: 'auto' | 'expect'
  readonly voters: 3 | 5
  readonly initial: readonly Start[]
  readonly steps: readonly Step[]
}

/** Any four seeds in a row cover both kinds of bootstrap with both numbers of voters. */
export function drawHistory(seed: number, departures: number): History {
  const bootstrap = seed % 2 === 1 ? 'auto' : 'expect'
  const voters = seed % 4 < 2 ? 3 : 5
  const fleet = new Fleet(seed, bootstrap)
  const size = voters + fleet.below(3)
  const initial = Array.from({ length: size }, () => ({ ...fleet.start(), listedAfterMs: 0 }))
  const steps: Step[] = []
  for (let left = departures; left > 0;) {
    const step = fleet.next(majority(voters))
    steps.push(step)
    if (step.type === 'stop' || step.type === 'kill') left--
  }
  return { bootstrap, voters, initial, steps }
}

class Fleet {
  readonly below: (limit: number) => number
  readonly #bootstrap: History['bootstrap']
  /** Oldest first. */
  #running: Start[] = []
  #off: number[] = []
  readonly #draining = new Set<number>()
  #machines = 0

  constructor(seed: number, bootstrap: History['bootstrap']) {
    const random = seededRandom(seed)
    this.below = (limit) => integerBelow(random, limit)
    this.#bootstrap = bootstrap
  }

  next(needed: number): Step {
    const serving = this.#running.filter(({ machine }) => !this.#draining.has(machine))
    const hasSurplus = serving.length > needed
    const mayGo = this.#running.filter((one) => hasSurplus || !serving.includes(one))
    const draw = this.below(10)
    if (mayGo.length === 0 || (draw < 4 && this.#running.length < maxMachines)) return this.start()
    if (draw === 4 && hasSurplus) {
      const { machine } = this.#pick(serving)
      this.#draining.add(machine)
      return { type: 'drain', machine, jobMs: this.#pick([0, 30_000]) }
    }
    // Autoscalers and refreshes take the oldest machines, which tend to be the voters.
    return this.#depart(this.#pick(this.below(2) === 0 ? mayGo.slice(0, 1) : mayGo).machine)
  }

  /** Starts a new machine, or an earlier one on its own disk or on an empty one. */
  start(): Start {
    const returns = this.#off.length > 0 && this.below(3) > 0
    const machine = returns ? this.#pick(this.#off) : ++this.#machines
    const expecting = this.#running.filter(({ hasBootstrap }) => hasBootstrap).length
    const step: Start = {
      type: 'start',
      machine,
      disk: returns && this.below(4) > 0 ? 'own' : 'empty',
      hasBootstrap: this.#bootstrap === 'auto' || expecting < maxExpecting,
      listedAfterMs: this.#pick([0, 1_000, lagMs - 2_000]),
    }
    this.#off = this.#off.filter((one) => one !== machine)
    this.#running.push(step)
    return step
  }

  #depart(machine: number): Departure {
    this.#running = this.#running.filter((one) => one.machine !== machine)
    this.#off.push(machine)
    const wasDraining = this.#draining.delete(machine)
    const type = this.#pick(['stop', 'kill'] as const)
    const jobMs = type === 'stop' && !wasDraining ? this.#pick([0, 0, 8_000]) : 0
    return { type, machine, jobMs, delistedAfterMs: this.#pick([0, 3_000, 20_000, undefined]) }
  }

  #pick<T>(items: readonly T[]): T {
    return items[this.below(items.length)] as T
  }
}
