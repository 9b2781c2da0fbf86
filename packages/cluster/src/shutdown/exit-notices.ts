/**
 * Ends the session and the lease of a process run that has announced its exit. The sender gave up
 * both for good before it sent the notice (S2, E3), so the notice stays true however late it arrives.
 * It is the last frame of a link, and arrives when the kernel closes that link after the process's last
 * file write (X1).
 *
 * A notice is not crash evidence: the process may still exist, with its sockets and its directory.
 * Membership, the autopilot and the bootstrap rules therefore never see it.
 */

import type { Instant, PeerId } from '@quorate/kernel'
import type { ClusterInput } from '../contract/cluster.ts'
import type { Component } from '../routing/component.ts'
import type { Inbox } from '../routing/inbox.ts'
import type { ClusterParts } from '../routing/parts.ts'
import { exitNotice } from '../wire/datagram-kinds.ts'

export class LastFrames implements Component {
  readonly #parts: ClusterParts
  readonly #inbox: Pick<Inbox, 'bootOf'>
  /** The nonces of the runs whose sessions this peer is reporting to the leader. */
  readonly #reported = new Map<PeerId, string>()

  constructor(parts: ClusterParts, inbox: Pick<Inbox, 'bootOf'>) {
    this.#parts = parts
    this.#inbox = inbox
  }

  onInput(input: ClusterInput): void {
    if (input.type !== 'last-frame') return
    const notice = exitNotice.decode(input.bytes)
    if (notice === undefined) this.#parts.context.mark('datagram-dropped-malformed')
    else this.#onNotice(input.from, notice.nonce)
  }

  #onNotice(peer: PeerId, nonce: string): void {
    const { id, context, state, election } = this.#parts
    const boot = state.sessions.of(peer)?.id.boot
    // A later run can already lead while the log still has the session of this one.
    if (peer === id || boot?.nonce !== nonce || this.#inbox.bootOf(peer) > boot.counter) {
      return context.mark('exit-notice-ignored')
    }
    context.mark('exit-notice')
    this.#reported.set(peer, nonce)
    if (election.leader === peer) context.to('election', { type: 'crashed', peer })
    context.to('state', { type: 'crashed', peer, bootCounter: boot.counter })
  }

  dueAt(now: Instant): Instant | undefined {
    return this.#reported.size > 0 ? now : undefined
  }

  /** Withdraws a report once its session has ended, because a restored directory can repeat a boot counter. */
  work(): void {
    if (this.#reported.size === 0) return
    const { context, state, connections } = this.#parts
    for (const [peer, nonce] of this.#reported) {
      if (state.sessions.of(peer)?.id.boot.nonce === nonce) continue
      this.#reported.delete(peer)
      if (!connections.hasCrashed(peer)) context.to('state', { type: 'not-crashed', peer })
    }
  }
}
