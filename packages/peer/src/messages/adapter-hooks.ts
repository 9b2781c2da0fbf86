/** What the Socket.IO adapter needs beyond the public `peer.messages`. */
import type { PeerId } from '@quorate/kernel'

/** This peer was away or has been taken for failed, or a member's process has certainly ended. */
export type Sign = { type: 'stalled' | 'cut-off'; awayMs: number } | { type: 'accused' | 'ended' }

export interface AdapterHooks {
  /** They are called ahead of the messages that wait. */
  readonly signListeners: Set<(from: PeerId, sign: Sign) => void>
  /** Keeps this peer's broadcasts for members that it has not met. Without `members`, for any. */
  readonly keepFor: (topic: string, members?: readonly PeerId[]) => void
}
