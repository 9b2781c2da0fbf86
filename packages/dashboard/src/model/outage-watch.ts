/**
 * Decides what the views read: this peer's copy while it has a quorum, and otherwise the newest
 * state that a reachable peer has. It asks other peers only while a browser does, and all browsers
 * share the answers.
 */
import { performance } from 'node:perf_hooks'
import { setTimeout as delay } from 'node:timers/promises'
import {
  type CopyView,
  lookAtOutage,
  newestState,
  ownState,
  type StaleState,
  viewOf,
} from '@quorate/inspect'
import { type Peer, type RealTimer, realTime } from '@quorate/peer'
import type { Fresh, Outage } from '../protocol.ts'

export interface Standing extends Fresh {
  readonly view: CopyView
  readonly outage: Outage | undefined
  /** Undefined if the keys are unknown. */
  readonly state: StaleState | undefined
}

const lookEveryMs = 1_000

/** A request waits for the next look if the last one is older. */
const maxLookAgeMs = 4_000

/** The first requests of an outage wait this long for the keys. */
const copyWaitMs = 1_000

/** Beside a part of the cluster that goes on writing, there is always a newer copy. */
const copyEveryMs = 10_000

/** A copy is as large as the store, so it is dropped when no browser has asked for this long. */
const idleMs = 60_000

export class OutageWatch {
  readonly #peer: Peer
  #inquiry: Inquiry | undefined
  #idleTimer: RealTimer | undefined

  constructor(peer: Peer) {
    this.#peer = peer
  }

  async standing(): Promise<Standing> {
    const peer = this.#peer
    if (!isServing(peer)) {
      realTime.clearTimeout(this.#idleTimer)
      this.#idleTimer = realTime.setTimeout(() => this.stop(), idleMs).unref()
      this.#inquiry ??= new Inquiry(peer)
      const standing = await this.#inquiry.standing()
      if (!isServing(peer)) return standing
    }
    this.stop()
    return { freshness: undefined, view: viewOf(peer), outage: undefined, state: ownState(peer) }
  }

  stop(): void {
    realTime.clearTimeout(this.#idleTimer)
    this.#inquiry?.stop()
    this.#inquiry = undefined
  }
}

/** A peer has caught up by the time that its first session opens. */
function isServing({ quorum, state }: Peer): boolean {
  return quorum.isAvailable && state.session.status !== 'none'
}

/** What has been found out about one outage. */
class Inquiry {
  readonly #peer: Peer
  readonly #stopped = new AbortController()
  #last: { readonly outage: Outage; readonly at: number } | undefined
  #looking: Promise<Outage> | undefined
  #copied: StaleState | undefined
  #copyAt = 0
  #firstCopy: Promise<unknown> | undefined

  constructor(peer: Peer) {
    this.#peer = peer
  }

  async standing(): Promise<Standing> {
    const outage = await this.#outage()
    if (performance.now() >= this.#copyAt) {
      const copying = this.#copy(outage)
      this.#firstCopy ??= Promise.race([copying, delay(copyWaitMs, undefined, { ref: false })])
    }
    await this.#firstCopy
    const state = this.#newest()
    const view = viewOf(this.#peer, { copy: state?.copy, names: outage.voters ?? [] })
    return { freshness: state === undefined ? 'unknown' : 'stale', view, outage, state }
  }

  stop(): void {
    this.#stopped.abort()
  }

  async #outage(): Promise<Outage> {
    const last = this.#last
    const ageMs = performance.now() - (last?.at ?? 0)
    if (last !== undefined && ageMs < lookEveryMs) return last.outage
    this.#looking ??= this.#look()
    return last !== undefined && ageMs < maxLookAgeMs ? last.outage : await this.#looking
  }

  async #look(): Promise<Outage> {
    const outage = await lookAtOutage(this.#peer)
    this.#last = { outage, at: performance.now() }
    this.#looking = undefined
    return outage
  }

  async #copy(outage: Outage): Promise<void> {
    // A leader sends this peer the state anyway.
    if (this.#peer.leader !== undefined) return
    this.#copyAt = Number.POSITIVE_INFINITY
    const known = this.#newest()
    const { signal } = this.#stopped
    // It rejects only if the dashboard or the peer stops.
    const state = await newestState(this.#peer, outage, known, signal).catch(() => known)
    if (state !== known) this.#copied = state
    this.#copyAt = performance.now() + (state === known ? 0 : copyEveryMs)
  }

  #newest(): StaleState | undefined {
    const [own, copied] = [ownState(this.#peer), this.#copied]
    return (copied?.source.revision ?? -1) > (own?.source.revision ?? -1) ? copied : own
  }
}
