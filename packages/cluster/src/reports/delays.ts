/** Records how long this peer's disk writes took, and when its event loop stalled. Announces each stall. */
import { earliest, type Instant, type PeerId } from '@quorate/kernel'
import type { ClusterInput } from '../contract/cluster.ts'
import type { Component } from '../routing/component.ts'
import type { ClusterParts } from '../routing/parts.ts'
import { maxItems } from '../wire/report.ts'
import { decodeTags } from '../wire/tags.ts'

const keptSyncs = 9

/** A shorter delay is ordinary on a busy machine. */
const minStallMs = 100
const stallWindowMs = 60_000

/** An application may still be loading for this long. Until there is a leader, that harms nothing. */
const startMs = 5_000

interface Stall {
  readonly ms: number
  readonly endedAt: Instant
}

type Parts = Pick<ClusterParts, 'id' | 'membership' | 'election' | 'state' | 'context'>

export class Delays implements Component {
  readonly routine = ['onInput'] as const
  readonly #parts: Parts
  readonly #syncsMs: number[] = []
  #syncedAt: Instant = Number.NEGATIVE_INFINITY
  #stalls: Stall[] = []
  #steppedAt: Instant = Number.POSITIVE_INFINITY
  /** A stall that began before this instant is not reported. */
  #startsUntil: Instant | undefined

  constructor(parts: Parts) {
    this.#parts = parts
  }

  get syncsMs(): number[] {
    return this.#syncsMs.map(Math.round)
  }

  /** The longest stalls of the last minute, longest first. */
  stallsMs(now: Instant): number[] {
    const all = this.#recentStalls(now)
      .filter(({ ms, endedAt }) => endedAt - ms >= (this.#startsUntil ?? now))
      .map(({ ms }) => Math.round(ms))
    return all.sort((a, b) => b - a).slice(0, maxItems)
  }

  /** A stall shows as a step that comes long after a machine's deadline, so it needs no timer. */
  begin(now: Instant): void {
    const previous = this.#steppedAt
    this.#steppedAt = now
    this.#startsUntil ??= now + startMs
    if (now - previous < minStallMs) return
    const { id, membership, election, state, context } = this.#parts
    const dueAt =
      earliest(earliest(membership.deadline(), election.deadline()), state.deadline()) ?? now
    const ms = now - Math.max(dueAt, previous)
    if (ms < minStallMs) return
    this.#stalls = [...this.#recentStalls(now), { ms, endedAt: now }]
    const hasWork = (peer: PeerId) =>
      (decodeTags(membership.get(peer)?.tags ?? new Uint8Array(0)).leaderWork ?? 'none') !== 'none'
    const successors = hasWork(id) ? state.configuration?.voters.filter(hasWork) : undefined
    context.to('election', { type: 'stalled', ms, successors })
    const asFollower = state.configuration?.voters.includes(id) ? 'voter' : 'learner'
    context.push({ type: 'stall', ms, role: election.role === 'leader' ? 'leader' : asFollower })
  }

  onElection(_: unknown, now: Instant): void {
    if (this.#parts.election.leader !== undefined)
      this.#startsUntil = earliest(this.#startsUntil, now)
  }

  onInput(input: ClusterInput, now: Instant): void {
    if (input.type !== 'persisted' || !input.durationMs) return
    const { durationMs } = input
    const startedAt = now - durationMs
    // One write to disk may complete several of the machines' writes.
    const isRepeat = durationMs === this.#syncsMs.at(-1) && startedAt < this.#syncedAt
    // A write that a stall has prolonged says nothing about the disk.
    const wasStalled = startedAt < (this.#stalls.at(-1)?.endedAt ?? startedAt)
    if (isRepeat || wasStalled) return
    this.#syncedAt = now
    if (this.#syncsMs.push(durationMs) > keptSyncs) this.#syncsMs.shift()
  }

  #recentStalls(now: Instant): Stall[] {
    return this.#stalls.filter(({ endedAt }) => now - endedAt < stallWindowMs)
  }
}
