import type { Term } from './ids.ts'

/** A position in a log. Two logs that share a position agree on everything up to it. */
export interface Position {
  /** The term in which the entry was appended. */
  readonly term: Term
  readonly index: number
}
