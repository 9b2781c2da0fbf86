/**
 * Lifelines: two silent TCP connections from a peer (the holder) to a voter. The holder leaves one
 * byte unread on one line, so the end of its process closes the other line and resets this one.
 * A token names a pair. A line is named by its addresses and ports, as the reporting end sees them.
 */
import type { Address } from '../ids.ts'

export interface Lifelines {
  /** Why this process can hold no lines. With `quic` or `platform`, it watches none either. */
  readonly obstacle: 'quic' | 'platform' | 'thread' | 'io-uring' | undefined
  /** Returns a token that cannot be guessed. */
  readonly newToken: () => string
  readonly perform: (action: LifelineAction) => void
}

export type LifelineAction =
  /** Opens a pair. Nothing but `reset`, or the end of the process, closes either line. */
  | { readonly type: 'dial'; readonly token: string; readonly address: Address }
  /** `reset` resets both lines of a held pair. `watch` admits two lines, and `drop` resets them. */
  | { readonly type: 'reset' | 'watch' | 'drop'; readonly token: string }
  | { readonly type: 'warn'; readonly text: string }

export type LifelineInput = { readonly type: 'lifeline'; readonly token: string } & (
  | { readonly event: 'dialled'; readonly drained: string; readonly unread: string }
  /** At the holder, a line has ended or could not be opened. */
  | { readonly event: 'lost' }
  /** At the voter. `closed` is a FIN, `reset` is ECONNRESET, and `broken` is anything else. */
  | { readonly event: 'accepted' | 'closed' | 'reset' | 'broken'; readonly line: string }
)
