/**
 * Lifelines: two silent TCP connections from a peer (the holder) to a voter. The holder leaves one
 * byte unread on one line, so the end of its process closes the other line and resets this one.
 * A token names a pair. A line is named by its addresses and ports, as the reporting end sees them.
 */
import type { Address } from '../ids.ts'

export interface Lifelines {
  /** Why this process can hold no lines. With `quic` or `platform`, it watches none either. */
  readonly obstacle: 'quic' | 'platform' | 'thread' | 'io-uring' | undefined
  /** Whether they are used only where they work. Nothing then warns where they do not. */
  readonly areOptional?: boolean
  /** Returns a token that cannot be guessed. */
  readonly newToken: () => string
  readonly perform: (action: LifelineAction) => void
}

export type LifelineAction =
  /**
   * Opens a pair, and always leads to `dialled` or `lost`. Nothing but `reset`, or the end of the
   * process, closes either line. With `trialToken`, it also opens a third connection and resets it.
   */
  | {
      readonly type: 'dial'
      readonly token: string
      readonly address: Address
      readonly trialToken?: string | undefined
    }
  /** Admits two lines. Those from the host of `holder` get more time to send the token. */
  | { readonly type: 'watch'; readonly token: string; readonly holder?: Address | undefined }
  /** `reset` resets both lines of a held pair, and `drop` those of a watched one. */
  | { readonly type: 'reset' | 'drop'; readonly token: string }
  | { readonly type: 'warn'; readonly text: string }

export type LifelineInput = { readonly type: 'lifeline'; readonly token: string } & (
  | { readonly event: 'dialled'; readonly drained: string; readonly unread: string }
  /** At the holder, a line has ended or could not be opened. Only the latter can have a `cause`. */
  | {
      readonly event: 'lost'
      readonly cause?: 'kernel' | 'descriptors' | 'busy' | 'unreachable' | undefined
    }
  /** At the voter. `closed` is a FIN, `reset` is ECONNRESET, and `broken` is anything else. */
  | { readonly event: 'accepted' | 'closed' | 'reset' | 'broken'; readonly line: string }
)
