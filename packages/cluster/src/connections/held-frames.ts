/**
 * Keeps frames out of the links while this peer is cut off. TCP backs off only on a link that has lost
 * a packet. A link that stays idle works the moment that the network does, and needs no handshake.
 * The frames leave in their order as soon as a member is heard, so they are only late.
 */
import type { Instant, PeerId } from '@quorate/kernel'
import type { Membership } from '@quorate/membership'
import type { Component } from '../routing/component.ts'
import type { StepContext } from '../routing/step-context.ts'

/** Beyond this, the links get the frames, and their own limits apply. */
const maxHeldBytes = 2 ** 20

export class HeldFrames implements Component {
  readonly #membership: Pick<Membership, 'isCutOff'>
  readonly #context: Pick<StepContext, 'push' | 'noteNews'>
  #frames: { readonly to: PeerId; readonly bytes: Uint8Array }[] = []
  #bytes = 0

  constructor(
    membership: Pick<Membership, 'isCutOff'>,
    context: Pick<StepContext, 'push' | 'noteNews'>,
  ) {
    this.#membership = membership
    this.#context = context
  }

  send(to: PeerId, bytes: Uint8Array): void {
    if (!this.#membership.isCutOff || this.#bytes + bytes.length > maxHeldBytes) {
      this.#release()
      return this.#context.push({ type: 'frame', to, bytes })
    }
    if (this.#bytes === 0) this.#context.noteNews()
    this.#frames.push({ to, bytes })
    this.#bytes += bytes.length
  }

  /** Frames are lost with their link. */
  onClosed(peer: PeerId): void {
    this.#frames = this.#frames.filter(({ to }) => to !== peer)
  }

  dueAt(now: Instant): Instant | undefined {
    return this.#bytes > 0 ? now : undefined
  }

  work(): void {
    if (!this.#membership.isCutOff) this.#release()
  }

  #release(): void {
    if (this.#bytes === 0) return
    for (const frame of this.#frames.splice(0)) this.#context.push({ type: 'frame', ...frame })
    this.#bytes = 0
  }
}
