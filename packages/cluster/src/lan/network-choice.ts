/**
 * Searches all networks of the machine while a peer with `host: 'lan'` has no leader, or leads no
 * other member, and moves the peer where `nextNetwork` says.
 *
 * The question is a poll of the census with a blank status. Every peer answers it,
 * and remembers nothing of it. The `quorate` command does not answer.
 */
import { type Instant, isDue, type Ports, type SearchedNetwork } from '@quorate/kernel'
import { searchId } from '../census/polls.ts'
import type { VoterHints } from '../connections/voter-hints.ts'
import type { ClusterInput, ClusterOptions } from '../contract/cluster.ts'
import type { Component } from '../routing/component.ts'
import type { ClusterParts } from '../routing/parts.ts'
import { decodeCensus } from '../wire/census.ts'
import { datagramKinds } from '../wire/datagram-kinds.ts'
import type { MistakenFirst } from './mistaken-first.ts'
import { type Network, nextNetwork } from './next-network.ts'

/** A patient move needs this many searches in a row. */
export const patientSearches = 3

/** Between these, the pause after a search is a quarter of the time since the first one. */
const [minPauseMs, maxPauseMs] = [500, 10_000]

export class NetworkChoice implements Component {
  /** Whether a cluster may run on another network, so that this peer must not start one yet. */
  isUndecided = true
  readonly #parts: ClusterParts
  readonly #name: string
  readonly #boot: string
  readonly #hints: VoterHints
  readonly #first: MistakenFirst | undefined
  /** The series of searches; undefined while the peer needs none. `nextAt` is unset during a search. */
  #series: { readonly firstAt: Instant; nextAt: Instant | undefined } | undefined
  #searches = 0
  #wanted: { readonly host: string; readonly times: number } | undefined
  #offlineMs = 0
  /** A command can cause a step before the start, when the ports would drop a search's result. */
  #isRunning = false

  constructor(
    parts: ClusterParts,
    { boot }: Ports,
    { cluster }: ClusterOptions,
    hints: VoterHints,
    first?: MistakenFirst,
  ) {
    this.#parts = parts
    this.#name = cluster
    this.#boot = boot.nonce
    this.#hints = hints
    this.#first = first
  }

  onInput(input: ClusterInput, now: Instant): void {
    if (input.type === 'start' || input.type === 'leave') this.#isRunning = input.type === 'start'
    else if (input.type === 'offline') this.#offlineMs = input.forMs ?? 0
    else if (input.type === 'moved') this.#onMoved(now)
    else if (input.type === 'searched') this.#onSearched(input.networks, now)
  }

  work(now: Instant): void {
    const { id, election, state, membership, localStatus, timing, context } = this.#parts
    const isAlone = election.leader === id && !localStatus.hasReachableMember(membership.members())
    if (!this.#isRunning || (election.leader !== undefined && !isAlone)) {
      this.#series = this.#wanted = undefined
      return
    }
    // A new device has no session to lose, and would otherwise bootstrap before its first search.
    const firstAt = state.configuration === undefined ? now : now + timing.sessionTimeoutMs
    this.#series ??= { firstAt, nextAt: firstAt }
    if (!isDue(this.#series.nextAt, now)) return
    this.#series.nextAt = undefined
    this.#searches++
    const poll = { name: this.#name, id: searchId, nonce: this.#boot, askedAt: this.#searches }
    const others = [...this.#hints.all, ...membership.members()].filter((one) => one.id !== id)
    const known = others.map(({ address }) => address)
    context.push({ type: 'search-lan', question: datagramKinds.census.encode(poll), known })
  }

  deadline(): Instant | undefined {
    return this.#series?.nextAt
  }

  /** Two peers that have swapped their networks then search at the same pace, so their tie breaks. */
  #onMoved(now: Instant): void {
    const firstAt = Math.max(now, this.#series?.firstAt ?? now)
    this.#series &&= { firstAt, nextAt: firstAt }
    this.#wanted = undefined
  }

  #onSearched(networks: readonly SearchedNetwork[], now: Instant): void {
    const { id, election, state, timing, context } = this.#parts
    const series = this.#series
    if (series === undefined || series.nextAt !== undefined) return
    const { configuration } = state
    const own = configuration && { cluster: configuration.foundingId, voters: configuration.voters }
    const isOffline = !networks.some(({ isCurrent }) => isCurrent)
    const read = networks.map((network) => this.#read(network))
    const mayYield = this.#first?.mayYield === true
    const move = nextNetwork({ id, own, isLeader: election.leader === id, mayYield }, read)
    const times = 1 + (this.#wanted?.host === move?.host ? (this.#wanted?.times ?? 0) : 0)
    this.#wanted = move && { host: move.host, times }
    // The system does not list an address without a carrier, but the sockets outlast the loss.
    const mayReturn = isOffline && this.#offlineMs < timing.sessionTimeoutMs
    if (move !== undefined && !mayReturn && (!move.isPatient || times >= patientSearches)) {
      context.push({ type: 'move', host: move.host })
    }
    const isUndecided = isOffline || move !== undefined
    const pauseMs = isUndecided ? 0 : Math.min((now - series.firstAt) / 4, maxPauseMs)
    series.nextAt = now + Math.max(pauseMs, minPauseMs)
    if (isUndecided !== this.isUndecided) context.statusChanged()
    this.isUndecided = isUndecided
  }

  /** Keeps only the answers to the latest question, because others may be replays. */
  #read(network: SearchedNetwork): Network {
    const statuses = network.answers.flatMap((bytes) => {
      const message = decodeCensus(this.#name, datagramKinds.census.decode(bytes))
      if (message?.isAnswer !== true || message.status.id === this.#parts.id) return []
      const isFresh = message.nonce === this.#boot && message.askedAt === this.#searches
      const answer = { ...message.status, mayYield: message.device?.mayYield === true }
      return isFresh ? [[answer.id, answer] as const] : []
    })
    return { ...network, answers: [...new Map(statuses).values()] }
  }
}
