/** A cluster with one peer on each host of a LAN, and the assertions that the tests share. */
import assert from 'node:assert/strict'
import { Lan, type LanOptions } from '@quorate/test-support/net/lan'
import { bytes, uniqueCluster } from '@quorate/test-support/peers'
import {
  leaderAmong,
  type PeerEvent,
  PeerProcess,
} from '@quorate/test-support/processes/peer-process'
import { timeScale, until, within } from '@quorate/test-support/until'
import type { Inspection, Member, PeerOptions } from 'quorate'
import { type InnerHost, innerPort } from './gateway.ts'

const port = 7_400
export const secret = 'known on every host of this test'

/** Timeout for conditions that take a healed or lossy network several rounds. */
export const longMs = 60_000

/**
 * Timeouts detect a leader that is cut off after 400 ms (docs/explanation/election.md), and its
 * own lease is shorter. The rest allows for failed elections and a busy machine.
 */
export const replacedMs = 3_000

/**
 * A suspicion lasts at least 2 s (docs/explanation/membership.md). An earlier death means crash
 * evidence.
 */
export const minSuspicionMs = 2_000

/**
 * Time until all of five peers declare a silent member dead (docs/explanation/membership.md). It is
 * suspected within two rounds of four probes (1.6 s), and dead 2 s later with two confirmations or
 * 4 s without. The update then takes one probe interval to spread.
 */
export const silentDeathMs = 1_600 + 4_000 + 200

/**
 * A peer's local health worsens, which delays its suspicions, when several members are silent at
 * once or an isolated peer suspects it.
 */
export const cutDeathMs = 2 * silentDeathMs

/**
 * Each peer pings one dead member per second and learns of all others from it
 * (docs/explanation/membership.md). A link that survived a cut works again when TCP retransmits, or
 * is reopened after 9 s, with 3 s for the dial (docs/explanation/transports.md). Healing usually
 * takes a second or two; the rest allows for a busy machine.
 */
export const healedMs = 20_000

/** A starting peer sends six multicast queries within 2.5 s. This allows twice that time. */
export const joinedMs = 5_000

interface HostsOptions extends LanOptions {
  readonly hasLifelines?: boolean
  readonly hasWorkers?: boolean
}

export class Hosts {
  readonly lan: Lan
  readonly peers: PeerProcess[] = []
  readonly #cluster = uniqueCluster('hosts')
  readonly #isOneNetwork: boolean
  readonly #hasLifelines: boolean
  readonly #hasWorkers: boolean
  #written = 0

  constructor(size: number, options: HostsOptions = {}) {
    this.lan = new Lan(size, options)
    this.#isOneNetwork = options.isOneNetwork ?? true
    this.#hasLifelines = options.hasLifelines ?? false
    this.#hasWorkers = options.hasWorkers ?? false
  }

  /**
   * Bootstraps a cluster of all hosts. They find each other by multicast, or by seeds if it is
   * unavailable.
   */
  static async found(size: number, options: HostsOptions = {}): Promise<Hosts> {
    const hosts = new Hosts(size, options)
    await hosts.gather(hosts.lan.numbers.map((number) => hosts.start(number, size)))
    return hosts
  }

  /**
   * Waits until these starting peers have bootstrapped or joined a cluster, and all have converged.
   */
  async gather(starting: readonly Promise<PeerProcess>[]): Promise<void> {
    this.peers.push(...(await Promise.all(starting)))
    const ready = this.peers.map((peer) => peer.ask('ready'))
    await within('the hosts bootstrap a cluster', Promise.all(ready), longMs)
    await this.together()
  }

  /** Starts a peer on this host; without `expect` it only joins. */
  async start(number: number, expect?: number, ownPort = port): Promise<PeerProcess> {
    const listen = { host: this.lan.addressOf(number), port: ownPort }
    const discovery = this.#isOneNetwork ? {} : { lan: false, seeds: this.#seeds }
    const options = { name: `host${number}`, listen, discovery }
    return await PeerProcess.start(this.#options(options, expect), this.lan.enter(number))
  }

  /** Starts a peer behind a gateway. It gets seeds, because multicast does not reach it. */
  async startBehind(
    { host, enter, advertised }: InnerHost,
    { expect, priority }: { readonly expect: number; readonly priority: number },
  ): Promise<PeerProcess> {
    const options = {
      name: host,
      listen: { host: '0.0.0.0', port: innerPort },
      advertise: [advertised] as const,
      discovery: { seeds: this.#seeds },
      priority,
    }
    return await PeerProcess.start(this.#options(options, expect), enter)
  }

  numberOf(peer: PeerProcess): number {
    return Number(peer.name.slice('host'.length))
  }

  numbersOf(peers: readonly PeerProcess[]): number[] {
    return peers.map((peer) => this.numberOf(peer))
  }

  /**
   * Waits until these peers see each other alive, agree on a leader, and read each other's writes.
   */
  async together(peers: readonly PeerProcess[] = this.peers): Promise<void> {
    await until('all see each other alive', () => this.#allAlive(peers), longMs)
    await leaderAmong(peers, longMs)
    for (const peer of peers) await this.write(peer, peers)
    await this.equalReplicas(peers)
  }

  /** Writes through `writer`, and asserts that all readers see the value. */
  async write(writer: PeerProcess, readers: readonly PeerProcess[]): Promise<void> {
    const path = `/written/${++this.#written}`
    await within('a write', writer.ask('state.set', path, bytes(path)), longMs)
    for (const reader of readers) {
      const read = reader.ask<{ value: Uint8Array } | undefined>('state.get', path)
      const value = (await within('a read', read, longMs))?.value
      assert.deepEqual(value, bytes(path), `${reader.name} reads what ${writer.name} has written`)
    }
  }

  async equalReplicas(peers: readonly PeerProcess[]): Promise<void> {
    const states: object[] = []
    for (const peer of peers) {
      await within('a sync', peer.ask('state.sync'), longMs)
      const { names } = await peer.ask<{ names: string[] }>('state.local.children', '/written')
      const entries = names.map((name) => peer.ask<object>('state.local.get', `/written/${name}`))
      states.push(await Promise.all(entries))
    }
    for (const state of states) assert.deepEqual(state, states[0], 'replicas are equal')
  }

  async remove(): Promise<void> {
    for (const peer of this.peers) await peer.kill()
    await this.lan.remove()
  }

  /** Adds the options that all peers of this cluster share. */
  #options(options: Omit<PeerOptions, 'cluster'>, expect: number | undefined): PeerOptions {
    return {
      cluster: this.#cluster,
      secret,
      ...(this.#hasLifelines && { crashEvidence: 'lifelines' }),
      ...(this.#hasWorkers && { worker: true }),
      ...(expect === undefined ? {} : { bootstrap: { expect } }),
      ...options,
    }
  }

  get #seeds(): string[] {
    return this.lan.numbers.map((number) => `${this.lan.addressOf(number)}:${port}`)
  }

  async #allAlive(peers: readonly PeerProcess[]): Promise<boolean> {
    const ids = peers.map(({ id }) => id).sort()
    for (const peer of peers) {
      const alive = (await members(peer)).filter(({ status }) => status === 'alive')
      if (
        alive
          .map(({ id }) => id)
          .sort()
          .join() !== ids.join()
      )
        return false
    }
    return true
  }
}

export async function members(peer: PeerProcess): Promise<Member[]> {
  return await peer.ask<Member[]>('members.list')
}

export async function inspected(peer: PeerProcess): Promise<Inspection> {
  return await peer.ask<Inspection>('inspect')
}

/** The first event of this kind that the peer had at or after this instant. */
export function eventOf(
  peer: PeerProcess,
  since: number,
  matches: (event: PeerEvent) => boolean,
): PeerEvent | undefined {
  return peer.events.find((event) => event.at >= since && matches(event))
}

/** Sorted milliseconds from `since` until each of these peers declared the member dead. */
export async function deathKnown(
  dead: PeerProcess,
  by: readonly PeerProcess[],
  since: number,
): Promise<number[]> {
  const reported = (peer: PeerProcess) =>
    eventOf(
      peer,
      since,
      ({ type, payload }) => type === 'member:dead' && payload.member?.id === dead.id,
    )
  const what = `${dead.name} is declared dead by ${by.map(({ name }) => name).join(', ')}`
  await until(what, () => by.every((peer) => reported(peer) !== undefined), longMs)
  return by.map((peer) => (reported(peer)?.at ?? 0) - since).sort((a, b) => a - b)
}

/** Sorted milliseconds from `since` until each of these peers knew a leader of a later term. */
export async function leaderKnown(
  by: readonly PeerProcess[],
  term: number,
  since: number,
): Promise<number[]> {
  const reported = (peer: PeerProcess) =>
    eventOf(peer, since, ({ payload }) => (payload.leader?.term ?? 0) > term)
  await until(
    'all know a new leader',
    () => by.every((peer) => reported(peer) !== undefined),
    longMs,
  )
  return by.map((peer) => (reported(peer)?.at ?? 0) - since).sort((a, b) => a - b)
}

/** Sorted milliseconds from `since` until each of these peers had no leader. */
export async function leaderLost(by: readonly PeerProcess[], since: number): Promise<number[]> {
  const reported = (peer: PeerProcess) => eventOf(peer, since, isLoss)
  await until('all have no leader', () => by.every((peer) => reported(peer) !== undefined), longMs)
  return by.map((peer) => (reported(peer)?.at ?? 0) - since).sort((a, b) => a - b)
}

export function isLoss({ type, payload }: PeerEvent): boolean {
  return type === 'leader:change' && payload.leader === undefined
}

/** Asserts that none of these peers has declared another of them dead since that instant. */
export function noneDead(peers: readonly PeerProcess[], since: number): void {
  const ids = new Set(peers.map(({ id }) => id))
  for (const peer of peers) {
    const wrong = eventOf(
      peer,
      since,
      ({ type, payload }) => type === 'member:dead' && ids.has(payload.member?.id ?? ''),
    )
    assert.equal(wrong, undefined, `${peer.name}: no running peer is declared dead`)
  }
}

/** Prints a test's measurements, or the range of many, and asserts that none exceeds `maxMs`. */
export function report(what: string, ms: readonly number[], maxMs = Infinity): void {
  const format = (one: number) => `${one.toFixed(0)} ms`
  const range = `${ms.length} times, ${format(Math.min(...ms))} to ${format(Math.max(...ms))}`
  console.log(`        ${what}: ${ms.length > 10 ? range : ms.map(format).join(', ')}`)
  assert.ok(Math.max(...ms) <= maxMs * timeScale, `${what}: within ${maxMs * timeScale} ms`)
}
