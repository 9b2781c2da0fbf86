/** What a peer tells a replica about the senders and the servers that it knows of. */

/** A sender's number, or the text in a server's metadata field. */
export type Run = number | string

/** One party. `idleMs` is the age of the latest of the `n` events. */
export interface Report {
  readonly run: Run
  readonly member: string
  readonly n: number
  readonly idleMs: number
  /** The party has said that it ends, and has passed on all that it knows. */
  readonly isFinal?: boolean
  /** It has said that and is gone, or it has certainly crashed. */
  readonly isOver?: boolean
  /** The reporting replica cannot say that it has missed nothing of this party. */
  readonly isUnsure?: boolean
}

/** `forgottenMs` is the age of the latest event whose entry has been dropped. */
export type Account = { readonly reports: readonly Report[]; readonly forgottenMs?: number }
