/**
 * A cluster of processes in which all peers generate more load than it can handle, for any
 * duration.
 */
import { mkdtempSync, rmSync } from 'node:fs'
import { tmpdir } from 'node:os'
import { join } from 'node:path'
import { uniqueCluster } from '../peers.ts'
import type { LoadReport } from '../processes/load.ts'
import { PeerProcess } from '../processes/peer-process.ts'
import { within } from '../until.ts'

const readyMs = 30_000
/** Long enough to drain all queued and sent requests at only a hundred per second. */
const idleMs = 180_000

export interface OverloadOptions {
  readonly peers: number
  readonly storage: 'disk' | 'memory'
  /** @default 'lan' */
  readonly timing?: 'lan' | 'wan'
}

/** The results of all peers since the last report. */
export interface OverloadReport extends Omit<LoadReport, 'rssBytes' | 'failures'> {
  readonly failures: readonly string[]
  /** One value per peer. */
  readonly rssBytes: readonly number[]
  /** The peers do not get equal shares of the cluster's rate. */
  readonly byPeer: readonly Pick<LoadReport, 'completed' | 'p99Ms'>[]
  /** How often the leader or its term has changed since the load began. */
  readonly leaderChanges: number
}

export class Overload {
  readonly #options: OverloadOptions
  readonly #root: string
  #peers: PeerProcess[] = []
  #terms = new Set<number>()

  constructor(options: OverloadOptions) {
    this.#options = options
    this.#root = mkdtempSync(join(tmpdir(), 'quorate-overload-'))
  }

  async start(): Promise<void> {
    const { peers: expect, storage, timing = 'lan' } = this.#options
    const cluster = uniqueCluster('overload')
    const spawn = (place: number) => {
      const name = `p${place}`
      const disk = storage === 'disk' ? { storage: { directory: join(this.#root, name) } } : {}
      return new PeerProcess({ cluster, name, timing, bootstrap: { expect }, ...disk })
    }
    this.#peers = Array.from({ length: expect }, (_, place) => spawn(place))
    await within('all are ready', this.#askAll('ready'), readyMs)
  }

  /**
   * Keeps `window` requests in flight at each peer for `ms`. Returns the total completed per
   * second.
   */
  async sustainable(window: number, ms: number): Promise<number> {
    const rates = await this.#askAll<number>('load.closed', window, ms)
    return rates.reduce((sum, rate) => sum + rate, 0)
  }

  /** Starts sending at this total rate across all peers. */
  async offer(perSecond: number): Promise<void> {
    // Discard earlier leaders and results.
    for (const { events } of this.#peers) events.length = 0
    this.#terms.clear()
    await this.report()
    await this.#askAll('load.open', perSecond / this.#peers.length)
  }

  /** Sends a burst from one peer, and resolves with its report once all requests have finished. */
  async burst(place: number, kind: 'write' | 'read', count: number): Promise<LoadReport> {
    const peer = this.#peers[place] as PeerProcess
    await peer.ask('load.burst', kind, count)
    await within('all accepted requests complete', peer.ask('load.idle'), idleMs)
    return await peer.ask<LoadReport>('load.report')
  }

  async report(): Promise<OverloadReport> {
    const reports = await this.#askAll<LoadReport>('load.report')
    const sum = (of: (report: LoadReport) => number) => reports.map(of).reduce((a, b) => a + b, 0)
    const max = (of: (report: LoadReport) => number) => Math.max(...reports.map(of))
    for (const leader of await this.#askAll<{ term: number } | undefined>('leader')) {
      if (leader !== undefined) this.#terms.add(leader.term)
    }
    for (const { events } of this.#peers) {
      for (const { type, payload } of events.splice(0)) {
        if (type === 'leader:change' && this.#terms.size > 0) this.#terms.add(payload.term ?? 0)
      }
    }
    return {
      refused: sum(({ refused }) => refused),
      accepted: sum(({ accepted }) => accepted),
      completed: sum(({ completed }) => completed),
      failed: sum(({ failed }) => failed),
      failures: reports.flatMap(({ failures }) => failures),
      waiting: sum(({ waiting }) => waiting),
      p50Ms: max(({ p50Ms }) => p50Ms),
      p99Ms: max(({ p99Ms }) => p99Ms),
      maxMs: max(({ maxMs }) => maxMs),
      rssBytes: reports.map(({ rssBytes }) => rssBytes),
      byPeer: reports.map(({ completed, p99Ms }) => ({ completed, p99Ms })),
      leaderChanges: this.#terms.size - 1,
    }
  }

  /** Stops sending, and resolves when all accepted requests have finished. */
  async end(): Promise<void> {
    await within('all accepted requests complete', this.#askAll('load.idle'), idleMs)
  }

  async remove(): Promise<void> {
    await Promise.all(this.#peers.map((peer) => peer.kill()))
    rmSync(this.#root, { recursive: true, force: true })
  }

  #askAll<T>(path: string, ...words: readonly unknown[]): Promise<T[]> {
    return Promise.all(this.#peers.map((peer) => peer.ask<T>(path, ...words)))
  }
}
