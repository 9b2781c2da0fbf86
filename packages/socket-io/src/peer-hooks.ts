/** The two things that the adapter uses beyond the peer's public API. */
import type { Peer } from '@quorate/peer'

/** This peer was away or has been taken for failed, or a member's process has certainly ended. */
export type Sign = { type: 'stalled' | 'cut-off'; awayMs: number } | { type: 'accused' | 'ended' }

interface MessageHooks {
  readonly signListeners: Set<(from: string, sign: Sign) => void>
  /** Keeps the broadcasts for members that the peer has not met. Without `members`, for any. */
  readonly keepFor: (topic: string, members?: readonly string[]) => void
}

export function messageHooksOf({ messages }: Peer): MessageHooks {
  return Reflect.get(messages, Symbol.for('quorate.messageHooks'))
}

/** `peer.stop()` calls the function, and sends messages until its promise settles, for up to 30 s. */
export function beforeStop({ jobs }: Peer, fn: () => Promise<void> | undefined): void {
  Reflect.get(jobs, Symbol.for('quorate.beforeStop')).add(fn)
}
