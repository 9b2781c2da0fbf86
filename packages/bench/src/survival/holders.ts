/** Peers on disk that each hold a lock, on a network of their own, and the faults that they get. */
import { randomBytes } from 'node:crypto'
import { join } from 'node:path'
import { setTimeout as delay } from 'node:timers/promises'
import type { Lan } from '@quorate/test-support/net/lan'
import { until } from '@quorate/test-support/until'
import type { PeerOptions } from 'quorate'
import { Forked, scratchDirectory } from '../harness/child.ts'
import type { Message } from './holder.ts'
import { limitProcessor } from './processor-limit.ts'

export const faults = ['silence', 'pause'] as const

export interface Trial {
  readonly fault: (typeof faults)[number]
  readonly ms: number
  readonly sessionTimeoutMs: number
  /** Whether a pause stops the leader or a follower. */
  readonly pausesLeader: boolean
}

export interface Choices extends Pick<PeerOptions, 'timing' | 'worker' | 'crashEvidence'> {
  /** Each process's share of the processor, in thousandths of a core. By default it has no limit. */
  readonly millicores?: number | undefined
}

type Holder = Forked<Message, 'view'>
type View = Extract<Message, { type: 'view' }>

const port = 7_400
const limitMs = 120_000
/** Lets the links recover from the previous trial. */
const restMs = 2_000

export class Holders {
  readonly #lan: Lan
  readonly #start: (number: number) => Holder
  readonly #peers: Holder[]

  constructor(program: string, lan: Lan, { millicores, ...choices }: Choices) {
    const directory = scratchDirectory()
    const secret = randomBytes(32).toString('base64')
    const seeds = lan.numbers.map((number) => `${lan.addressOf(number)}:${port}`)
    this.#lan = lan
    this.#start = (number) => {
      const options: PeerOptions = {
        cluster: 'survival',
        name: `p${number}`,
        secret,
        bootstrap: 'auto',
        listen: { host: lan.addressOf(number), port },
        discovery: { lan: false, seeds },
        storage: join(directory, `p${number}`),
        acceptRisks: ['temporary-storage'],
        ...choices,
      }
      const [execPath, ...execArgv] = [...lan.enter(number), process.execPath]
      // Linux gives each session its own share of the processor, as separate hosts would have.
      const peer: Holder = new Forked(program, [JSON.stringify(options)], {
        execPath,
        execArgv,
        limitMs,
        detached: true,
      })
      if (millicores !== undefined) limitProcessor(peer.process, millicores)
      return peer
    }
    this.#peers = lan.numbers.map(this.#start)
  }

  async ready(): Promise<void> {
    await Promise.all(this.#peers.map((peer) => peer.next('ready')))
    await this.#settled()
  }

  /** Returns how many peers lost their locks. */
  async lostIn({ fault, ms, sessionTimeoutMs, pausesLeader }: Trial): Promise<number> {
    // The fault begins at a random point between two keep-alives.
    await delay(restMs + (Math.random() * sessionTimeoutMs) / 10)
    const before = await this.#settled()
    const target = before.findIndex(({ isLeader }) => isLeader === pausesLeader)
    const paused = fault === 'pause' ? this.#peers[target] : undefined
    if (paused === undefined) this.#lan.silence(this.#lan.numbers, ms)
    paused?.signal('SIGSTOP')
    await delay(ms)
    paused?.signal('SIGCONT')
    // After this, only a renewal since the fault can have kept a lock.
    await delay(sessionTimeoutMs - ms)
    const after = await this.#settled()
    return after.filter(({ locks }, i) => locks !== before[i]?.locks).length
  }

  /** Kills the leader and starts it again. Returns how many of the others lost their locks. */
  async lostInRestart(sessionTimeoutMs: number): Promise<number> {
    const before = await this.#settled()
    const leader = before.findIndex(({ isLeader }) => isLeader)
    await this.#peers[leader]?.kill()
    const restarted = this.#start(leader + 1)
    this.#peers[leader] = restarted
    await Promise.all([restarted.next('ready'), delay(sessionTimeoutMs)])
    const after = await this.#settled()
    return after.filter(({ locks }, i) => i !== leader && locks !== before[i]?.locks).length
  }

  async kill(): Promise<void> {
    await Promise.all(this.#peers.map((peer) => peer.kill()))
  }

  #settled(): Promise<View[]> {
    const look = async () => {
      const views = await Promise.all(this.#peers.map((peer) => peer.ask('view', 'view')))
      return views.every((it) => it.isSettled) && views.some((it) => it.isLeader) && views
    }
    return until('a peer leads, and each holds its lock', look, limitMs)
  }
}
