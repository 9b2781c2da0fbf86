/**
 * `bootstrap: { expect }`: runs the bootstrap agreement, and withholds the candidates from it while
 * one of the two guards finds that an earlier cluster may still be running.
 */
import { type Bootstrap, type BootstrapInput, encodeBootstrapMessage } from '@quorate/election'
import {
  type Address,
  earliest,
  type Instant,
  isDue,
  type PeerId,
  type Ports,
  unreachable,
} from '@quorate/kernel'
import type { Member } from '@quorate/membership'
import type { Census } from '../census/census.ts'
import type { ClusterInput, ClusterOptions } from '../contract/cluster.ts'
import { LanSearch } from '../lan/lan-search.ts'
import type { NetworkChoice } from '../lan/network-choice.ts'
import type { Component } from '../routing/component.ts'
import type { Inbound } from '../routing/inbox.ts'
import type { ClusterParts } from '../routing/parts.ts'
import { valueRecord } from '../routing/persistence.ts'
import { bootstrapRefusal, initialVoterCount } from '../settings/settings.ts'
import { datagramKinds } from '../wire/datagram-kinds.ts'
import { BootstrapGuard } from './bootstrap-guard.ts'
import { RebootstrapGuard } from './rebootstrap-guard.ts'

export class ExpectBootstrap implements Component {
  readonly routine = ['onInput'] as const
  readonly #parts: ClusterParts
  readonly #census: Census
  readonly #machine: Bootstrap
  /** This peer's options, encoded. */
  readonly #settings: Uint8Array
  /** Both guards exist only until this peer has a log. */
  #rebootstrapGuard: RebootstrapGuard | undefined
  /** Only at a peer that bootstraps with others, or on a LAN. */
  #guard: BootstrapGuard | undefined
  /** Only on a LAN. */
  #search: LanSearch | undefined
  readonly #networks: NetworkChoice | undefined

  constructor(
    parts: ClusterParts & { readonly networks?: NetworkChoice | undefined },
    census: Census,
    machine: Bootstrap,
    { address, prober, isOnLan = false }: Ports,
    { cluster, bootstrap, looksAround: searchesFirst = true }: ClusterOptions,
    settings: Uint8Array,
  ) {
    this.#parts = parts
    this.#networks = parts.networks
    this.#census = census
    this.#machine = machine
    this.#settings = settings
    this.#rebootstrapGuard = new RebootstrapGuard({ ...parts, searchesFirst })
    const needsOthers = typeof bootstrap === 'object' && bootstrap.expect > 1
    if (isOnLan) this.#search = new LanSearch(parts.id, parts.timing, needsOthers, address)
    if (prober !== undefined && (needsOthers || isOnLan)) {
      this.#guard = new BootstrapGuard({ address, cluster, timing: parts.timing, census })
    }
  }

  get unanswered(): readonly Address[] {
    return this.#guard?.unanswered ?? []
  }

  deadline(): Instant | undefined {
    return earliest(this.#rebootstrapGuard?.deadline, this.#search?.deadline)
  }

  work(now: Instant): void {
    this.#census.probe(this.#guard?.open ?? [], now)
  }

  onInput(input: ClusterInput, now: Instant): void {
    if (this.#rebootstrapGuard !== undefined && this.#informGuards(input, now)) {
      this.#parts.context.statusChanged()
    }
  }

  onMessage(from: PeerId, inbound: Inbound, now: Instant): void {
    if (inbound.type !== 'membership') return
    const message = { type: 'stream', from, bytes: inbound.bytes } as const
    if (this.#guard?.addReported(message, now) === true) this.#parts.context.statusChanged()
  }

  onStatus(members: readonly Member[], now: Instant): void {
    const { state, localStatus, context } = this.#parts
    const guard = this.#guard
    if (localStatus.mayBootstrap) guard?.update(members, now)
    else guard?.suspend()
    if (state.configuration !== undefined) {
      this.#guard = this.#rebootstrapGuard = this.#search = undefined
    }
    if (this.#rebootstrapGuard === undefined) return
    const mustWait = this.#rebootstrapGuard.mayHold(members, now) || guard?.isBlocking === true
    if (localStatus.clusterId !== undefined) return
    const { peers, unlike } = localStatus.candidates(members)
    const chosen = this.#search?.choose(peers, members) ?? peers
    context.to('bootstrap', {
      type: 'candidates',
      peers: mustWait || this.#networks?.isUndecided === true ? [] : chosen,
      unlike,
      ended: this.#rebootstrapGuard.ended(members),
      slowSyncMs: localStatus.slowestSyncMs(members),
    })
  }

  /** Steps the bootstrap agreement, and routes its effects. */
  step(input: BootstrapInput, now: Instant): void {
    const { context, membership } = this.#parts
    for (const effect of this.#machine.step(input, now)) {
      context.statusChanged()
      switch (effect.type) {
        case 'send':
          context.send(effect.to, {
            kind: 'bootstrap',
            message: encodeBootstrapMessage(effect.message),
          })
          break
        case 'persist':
          context.persist('bootstrap', effect.token, [valueRecord('founding', effect.bytes)])
          break
        case 'founded': {
          const { id, voters, settings } = effect
          const configuration = {
            foundingId: id,
            voters,
            seats: initialVoterCount(settings),
            settings,
          }
          context.to('state', { type: 'found', configuration })
          break
        }
        case 'refused': {
          const nameOf = (peer: PeerId): string => membership.get(peer)?.name ?? peer
          context.push({
            type: 'refused',
            reason: bootstrapRefusal(effect, this.#settings, nameOf),
          })
          break
        }
        case 'mark':
          context.push(effect)
          break
        default:
          unreachable(effect)
      }
    }
  }

  /** Passes an input to the guards. Returns true if their verdict may have changed. */
  #informGuards(input: ClusterInput, now: Instant): boolean {
    if (input.type === 'moved' && this.#guard !== undefined) this.#guard.address = input.address
    if (input.type === 'moved' && this.#search !== undefined) this.#search.address = input.address
    switch (input.type) {
      case 'start':
      case 'moved':
      case 'offline':
        this.#search?.restart(now)
        return this.#search !== undefined
      case 'tick':
        if (!isDue(this.deadline(), now)) return false
        this.#search?.tick(now)
        return true
      case 'looking-up':
        this.#rebootstrapGuard?.lookUp(input.isOver, now)
        return true
      case 'probed':
        return true
      case 'discovered':
        return this.#guard?.add(input.address, now) === true
      case 'datagram':
        if (datagramKinds.census.matches(input.bytes)) return false
        return this.#guard?.addReported(input, now) === true
      default:
        return false
    }
  }
}
