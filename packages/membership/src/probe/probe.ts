/**
 * Tracks pending probes (SWIM §3.1). A probe starts with a direct ping and goes through relays
 * after a timeout. Without an ack by the end of the period, or after four timeouts, the target is
 * suspected.
 *
 * An ack counts once, for the probe with its sequence and target. A relay that cannot reach the
 * target sends a nack (Lifeguard §IV-A), which shows that at least the relay is reachable.
 */
import { earliest, type Instant, type PeerId } from '@quorate/kernel'
import type { Pace } from '../options.ts'

export interface SwimProbe {
  readonly target: PeerId
  readonly sequence: number
  /** When the ping was sent. Undefined if the ack would not give a valid round-trip time. */
  sentAt: Instant | undefined
  /** When to ask relays. Undefined once they were asked. */
  indirectAt: Instant | undefined
  /** When the probe fails without an ack. */
  failAt: Instant
  /** The relays that have not sent a nack yet. */
  readonly unheardRelays: Set<PeerId>
  /** How many relays were asked. */
  relays: number
  /** Whether it repeats a probe that may have been lost in an outage. */
  readonly isRepeat: boolean
}

/** A probe fails after this many timeouts, however long the probe interval is. */
const maxTimeouts = 4

/** Bounds concurrent probes, since suspicions from other members start extra ones. */
const maxProbes = 32

export class SwimProber {
  readonly #pace: Pick<Pace, 'probeTimeoutMs' | 'probeIntervalMs'>
  readonly #probes = new Map<number, SwimProbe>()

  constructor(pace: Pick<Pace, 'probeTimeoutMs' | 'probeIntervalMs'>) {
    this.#pace = pace
  }

  /** Starts a probe with timeouts scaled by `multiplier`. Returns false if too many are pending. */
  start(target: PeerId, sequence: number, now: Instant, multiplier = 1, isRepeat = false): boolean {
    if (this.#probes.size >= maxProbes) return false
    const { probeTimeoutMs: timeoutMs, probeIntervalMs } = this.#pace
    const periodMs = Math.max(2 * timeoutMs, Math.min(probeIntervalMs, maxTimeouts * timeoutMs))
    this.#probes.set(sequence, {
      target,
      sequence,
      sentAt: now,
      indirectAt: now + multiplier * timeoutMs,
      failAt: now + multiplier * periodMs,
      unheardRelays: new Set(),
      relays: 0,
      isRepeat,
    })
    return true
  }

  isProbing(target: PeerId): boolean {
    for (const probe of this.#probes.values()) if (probe.target === target) return true
    return false
  }

  /**
   * Returns the milliseconds from the probe to this ack. Undefined if the ack matches no probe, if
   * relays were asked and its path is unknown, or if this peer was stalled meanwhile.
   */
  roundTripMs(sequence: number, target: PeerId, now: Instant): number | undefined {
    const probe = this.#probes.get(sequence)
    return probe?.target === target && probe.sentAt !== undefined ? now - probe.sentAt : undefined
  }

  /** Ends the probe that this ack matches, and returns whether there was one. */
  answer(sequence: number, target: PeerId): boolean {
    return this.#probes.get(sequence)?.target === target && this.#probes.delete(sequence)
  }

  /** Records the relays that were asked to probe the target. */
  asked(sequence: number, relays: readonly PeerId[]): void {
    const probe = this.#probes.get(sequence)
    if (probe === undefined) return
    for (const relay of relays) probe.unheardRelays.add(relay)
    probe.relays += relays.length
  }

  /** Records that a relay cannot reach the target either. */
  nack(sequence: number, target: PeerId, relay: PeerId): void {
    const probe = this.#probes.get(sequence)
    if (probe?.target === target) probe.unheardRelays.delete(relay)
  }

  /** Returns the probes that now need relays. */
  takeIndirect(now: Instant): SwimProbe[] {
    const due: SwimProbe[] = []
    for (const probe of this.#probes.values()) {
      if (probe.indirectAt === undefined || probe.indirectAt > now) continue
      probe.indirectAt = undefined
      probe.sentAt = undefined
      due.push(probe)
    }
    return due
  }

  /** Removes and returns the probes that have timed out. */
  takeFailed(now: Instant): SwimProbe[] {
    const failed: SwimProbe[] = []
    for (const probe of this.#probes.values()) if (probe.failAt <= now) failed.push(probe)
    for (const { sequence } of failed) this.#probes.delete(sequence)
    return failed
  }

  /** Removes all probes, and returns their targets. */
  takeAll(): PeerId[] {
    const targets = [...this.#probes.values()].map(({ target }) => target)
    this.#probes.clear()
    return targets
  }

  /** Extends all deadlines by the time this peer was stalled and could not receive acks. */
  forgive(durationMs: number): void {
    for (const probe of this.#probes.values()) {
      probe.sentAt = undefined
      if (probe.indirectAt !== undefined) probe.indirectAt += durationMs
      probe.failAt += durationMs
    }
  }

  deadline(): Instant | undefined {
    let first: Instant | undefined
    for (const { indirectAt, failAt } of this.#probes.values()) {
      first = earliest(first, indirectAt, failAt)
    }
    return first
  }
}
