/** The processes of a chaos run, each on its own host if possible. */
import { mkdtempSync, rmSync } from 'node:fs'
import { tmpdir } from 'node:os'
import { join } from 'node:path'
import process from 'node:process'
import { mayBeWorker } from '@quorate/test-support/each-thread'
import { uniqueCluster } from '@quorate/test-support/peers'
import { until } from '@quorate/test-support/until'
import { Actor, type ActorOptions } from './actor.ts'
import type { Host } from './commands.ts'
import { Network } from './network.ts'

const size = 5
const port = 7_400

export interface FleetOptions<Reported> extends Pick<ActorOptions<Reported>, 'program' | 'report'> {
  readonly name: string
  readonly sabotage: string | undefined
  readonly stays?: boolean | undefined
}

export class Fleet<Reported> implements AsyncDisposable {
  readonly actors: readonly Actor<Reported>[]
  /** Why separate hosts, and therefore partitions, are unavailable. */
  readonly hindrance: string | undefined
  readonly network: Network | undefined
  readonly #folder = mkdtempSync(join(tmpdir(), 'quorate-chaos-'))
  readonly #atOnce = () => this.#removeAtOnce()

  private constructor(options: FleetOptions<Reported>, network: Network | string) {
    const { program, report, name: what, sabotage, stays = false } = options
    if (typeof network === 'string') this.hindrance = network
    else this.network = network
    process.once('exit', this.#atOnce)
    const cluster = uniqueCluster(what)
    this.actors = Array.from({ length: size }, (_, i) => {
      const number = i + 1
      const name = `w${number}`
      const directory = join(this.#folder, name)
      // Mix main-thread and worker-thread peers in one cluster.
      const worker = mayBeWorker && number % 2 === 0
      const host = this.#hostOf(number)
      const made = { cluster, name, directory, expect: size, sabotage, stays, worker, host }
      const enter = this.network?.enter(number) ?? []
      return new Actor({ program, number, made, enter, report })
    })
  }

  /** Resolves when all are ready. */
  static async gather<Reported>(options: FleetOptions<Reported>): Promise<Fleet<Reported>> {
    const fleet = new Fleet(options, await Network.make(size))
    try {
      for (const actor of fleet.actors) actor.start()
      fleet.introduce()
      const { actors } = fleet
      await until('all are ready', () => actors.every(({ isReady }) => isReady), 60_000)
      return fleet
    } catch (error) {
      await fleet[Symbol.asyncDispose]()
      throw error
    }
  }

  /** Sends all pids to each process, so that none is left behind however the runner ends. */
  introduce(): void {
    const pids = this.actors.flatMap(({ pid }) => pid ?? [])
    for (const actor of this.actors) actor.order({ type: 'siblings', pids })
  }

  async stop(): Promise<void> {
    await Promise.all(this.actors.map((actor) => actor.stop()))
  }

  /** Kills the remaining processes and removes their hosts and files. */
  async [Symbol.asyncDispose](): Promise<void> {
    await Promise.all(this.actors.map((actor) => actor.kill()))
    await this.network?.remove()
    process.off('exit', this.#atOnce)
    this.#removeAtOnce()
  }

  #removeAtOnce(): void {
    for (const actor of this.actors) actor.signal('SIGKILL')
    rmSync(this.#folder, { recursive: true, force: true, maxRetries: 20, retryDelay: 50 })
  }

  #hostOf(number: number): Host | undefined {
    const { network } = this
    if (network === undefined) return undefined
    const addresses = Array.from({ length: size }, (_, i) => network.addressOf(i + 1))
    return {
      listen: { host: network.addressOf(number), port },
      secret: 'known on every host of this run',
      seeds: addresses.map((host) => `${host}:${port}`),
    }
  }
}
