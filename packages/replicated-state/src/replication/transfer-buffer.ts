/**
 * Buffers client operations during a leadership transfer, so that the log stops growing until the
 * transferee has all of it. If the transfer fails, the leader appends the buffered operations. If
 * it succeeds, clients send them again to the new leader.
 */
import type { PeerId } from '@quorate/kernel'
import type { StateBody } from '../message.ts'
import { type BufferedMessage, MessageBuffer } from './message-buffer.ts'

type Operations = StateBody & { type: 'operations' }

export class TransferBuffer {
  #target: PeerId | undefined
  /** Whether the leader has emitted that the transferee has the whole log. */
  isAnnounced = false
  readonly #buffer = new MessageBuffer<Operations>()

  /** The transferee; undefined while the log may grow. */
  get target(): PeerId | undefined {
    return this.#target
  }

  begin(target: PeerId): void {
    this.#target = target
    this.isAnnounced = false
  }

  /**
   * Returns true if the message was buffered or dropped, and false if no transfer is in progress.
   */
  hold(from: PeerId, message: Operations): boolean {
    if (this.#target === undefined) return false
    this.#buffer.add(from, message)
    return true
  }

  /** Cancels the transfer and returns the buffered messages. */
  end(): readonly BufferedMessage<Operations>[] {
    this.#target = undefined
    return this.#buffer.take()
  }
}
