/**
 * Tracks which process runs of peers have ended. Each frame carries its sender's boot counter: how
 * often it has started on its storage. Once `KnownRuns` admits a higher counter, the previous run
 * counts as ended, and frames with a lower counter are ignored.
 *
 * For example, a has seen b's counter 4, and b restarts:
 *
 * 1. b's first frame has counter 5 (`new-boot`). a reports run 4 as crashed, so its lease and session
 *    need not time out. On a LAN, the frame may be a clone's, so b must have kept its address.
 * 2. A frame of run 4 was still in flight (`earlier-boot`). a drops it, and tells b that it knows
 *    counter 5. That is b's own counter, so b does nothing.
 * 3. An operator restores an old directory of b, which starts with counter 3. a drops its frames
 *    too, and answers as before (`known-boot`). Now b warns, so the operator learns why b is ignored.
 */
import type { Instant, PeerId } from '@quorate/kernel'
import type { Membership } from '@quorate/membership'
import type { Inbound, Inbox } from '../routing/inbox.ts'
import type { StepContext } from '../routing/step-context.ts'
import { Boot } from '../wire/generated/frame.js'
import type { Links } from './links.ts'

export interface BootsOptions {
  /** The boot counter of this process run. */
  readonly bootCounter: number
  readonly context: StepContext
  readonly links: Pick<Links, 'isOpen'>
  readonly inbox: Inbox
  readonly membership: Pick<Membership, 'get'>
  readonly hasSession: (now: Instant) => boolean
  readonly latestBootOf: Links['latestBootOf']
  /** What a peer's new run ends of its run with the boot counter `former`. */
  readonly newRunEnds: (peer: PeerId, former: number) => 'nothing' | 'lease' | 'everything'
}

export class Boots {
  /**
   * Peers with crash evidence and no open link since. True if the peer has since been reported
   * alive.
   */
  readonly crashed = new Map<PeerId, boolean>()
  readonly #options: BootsOptions
  /** The highest boot counter that others have reported for this peer. */
  #latest: number
  /** Whether this peer had a live session when it last warned of that. */
  #hadSession = false

  constructor(options: BootsOptions) {
    this.#options = options
    this.#latest = options.bootCounter
  }

  /**
   * Records that the peer reports itself alive: it has restarted, or something else refused
   * connections at its address. The report may be older than the crash evidence, so the evidence
   * still counts, but other peers are now asked for a relay to it.
   */
  seenAlive(peer: PeerId): void {
    if (this.crashed.has(peer)) this.crashed.set(peer, true)
  }

  /** The boot counter of the run that new crash evidence is about. `Links` has checked exactly this run. */
  bootOf(peer: PeerId): number {
    return this.#options.latestBootOf(peer)
  }

  on(peer: PeerId, inbound: Inbound, now: Instant): void {
    const { context, links, inbox, newRunEnds } = this.#options
    switch (inbound.type) {
      case 'new-boot': {
        const ended = newRunEnds(peer, inbound.former)
        if (ended === 'nothing') return
        context.to('election', { type: 'crashed', peer })
        // An open link may well lead to the new run, so the election must not ignore the peer.
        if (links.isOpen(peer)) context.to('election', { type: 'connected', peer })
        if (ended === 'lease') return
        return context.to('state', { type: 'crashed', peer, bootCounter: inbound.former })
      }
      case 'earlier-boot': {
        context.mark('frame-of-earlier-boot')
        const message = Boot.encode({ latest: inbox.bootOf(peer) })
        if (links.isOpen(peer)) context.send(peer, { kind: 'boot', message })
        return
      }
      case 'known-boot':
        // Warn but do not stop: a faulty peer could send this too.
        // A peer on a LAN that knows its data to be old has given better advice.
        return inbox.isMuted ? undefined : this.#warn(peer, inbound.latest, now)
      default:
    }
  }

  /** A live session shows that the leader accepts this run, so the later start was that of a copy. */
  #warn(peer: PeerId, latest: number, now: Instant): void {
    const { context, membership, bootCounter } = this.#options
    const hasSession = this.#options.hasSession(now)
    const hasLostSession = this.#hadSession && !hasSession
    if (latest <= (hasLostSession ? bootCounter : this.#latest)) return
    this.#latest = Math.max(this.#latest, latest)
    this.#hadSession = hasSession
    const name = membership.get(peer)?.name ?? peer
    const advice = hasSession
      ? `a copy of this machine has run; this peer has a live session, so leave its directory as it is; stop every copy, and then restart ${name} if it still runs, because it ignores this peer`
      : 'an old directory was restored, or a copy of it has run; stop every copy; if the others have a leader and this peer stays unready, rename its storage directory and restart with an empty directory, without `bootstrap: { expect: 1 }`, to join as a new member'
    const reason = `this is start ${bootCounter} of its identity, and others have heard start ${latest}: ${advice}`
    context.push({ type: 'refused', reason })
  }
}
