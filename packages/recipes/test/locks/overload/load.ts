/** A simulated cluster whose peers call locks at a steady rate. */
import type { Peer } from '@quorate/peer'
import { calm } from '@quorate/simulator/world'
import { settled, startCluster } from '../../support/calls.ts'
import type { SimulatedCluster } from '../../support/cluster.ts'
import { useWorldTime } from '../../support/world-time.ts'

export interface Outcome {
  readonly peer: Peer
  readonly askedAt: number
  grantedAt?: number
  endedAt?: number
  error?: { code?: string; outcome?: string }
}

export type Call = (peer: Peer, work: () => Promise<unknown>) => Promise<unknown>

export class Load {
  readonly cluster: SimulatedCluster
  readonly peers: readonly [Peer, ...Peer[]]
  readonly #time: Disposable

  /** `delayMs` is the time of a packet, which limits the rate of locks. */
  static async start(delayMs: number): Promise<Load> {
    const [cluster, ...peers] = await startCluster(3)
    cluster.topology.weather = { ...calm, delayMs }
    return new Load(cluster, peers)
  }

  constructor(cluster: SimulatedCluster, peers: [Peer, ...Peer[]]) {
    this.cluster = cluster
    this.peers = peers
    this.#time = useWorldTime(cluster.world)
  }

  get now(): number {
    return this.cluster.world.now
  }

  /** Counts the writes of all peers. */
  get revision(): number {
    return this.peers[0].state.cursor.revision
  }

  readonly done = <T>(promise: Promise<T>) => settled(this.cluster, promise)

  readonly delay = (ms: number) =>
    new Promise<void>((resolve) => this.cluster.world.after(ms, resolve))

  timeout(ms: number): AbortSignal {
    const controller = new AbortController()
    this.cluster.world.after(ms, () => controller.abort({ outcome: 'not-applied' }))
    return controller.signal
  }

  /** The calls a second that are served if each peer keeps `window` of them pending. */
  async capacity(call: Call, { workMs, window, peers = this.peers }: Work & { window: number }) {
    const [from, end] = [this.now, this.now + 1_000]
    let served = 0
    const repeat = async (peer: Peer) => {
      for (; this.now < end; served++) await call(peer, () => this.#work(workMs))
    }
    const callers = peers.flatMap((peer) => Array.from({ length: window }, () => repeat(peer)))
    await this.done(Promise.all(callers))
    return (served * 1_000) / (this.now - from)
  }

  /** Makes `rate` calls a second, whatever becomes of them. Resolves when all have ended. */
  async offer(call: Call, options: Work & { rate: number; forMs: number }): Promise<Outcome[]> {
    const { workMs, rate, forMs, peers = this.peers } = options
    const [from, outcomes] = [this.now, [] as Outcome[]]
    const calls: Promise<unknown>[] = []
    while (this.now < from + forMs) {
      while (outcomes.length < ((this.now - from) * rate) / 1_000) {
        const outcome: Outcome = {
          peer: peers[outcomes.length % peers.length] as Peer,
          askedAt: this.now,
        }
        outcomes.push(outcome)
        const work = () => {
          outcome.grantedAt = this.now
          return this.#work(workMs)
        }
        const fail = (error: unknown) => Object.assign(outcome, { error, endedAt: this.now })
        calls.push(call(outcome.peer, work).catch(fail))
      }
      await this.cluster.run(5)
    }
    await this.done(Promise.all(calls))
    return outcomes
  }

  async #work(ms: number): Promise<void> {
    if (ms > 0) await this.delay(ms)
  }

  [Symbol.dispose](): void {
    this.#time[Symbol.dispose]()
  }
}

interface Work {
  readonly workMs: number
  readonly peers?: readonly Peer[]
}

/** The grants a second between two times, which count from the first call. */
export function rateOf(outcomes: readonly Outcome[], fromMs: number, toMs: number): number {
  const start = outcomes[0]?.askedAt ?? 0
  const isWithin = ({ grantedAt = 0 }) => grantedAt >= start + fromMs && grantedAt < start + toMs
  return (outcomes.filter(isWithin).length * 1_000) / (toMs - fromMs)
}
