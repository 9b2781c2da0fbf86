/** What the state machine and its callers must know about one kind of operation or step. */
import type { Step } from '../kv/operation.ts'
import type { Limits } from '../limits.ts'

/**
 * One row of the tables in this folder. Every row lists its members in this order, so that all
 * rows have one shape in V8 and each function sees operations of one type.
 */
export interface Kind<Of, Wire> {
  /** Describes why it is invalid in any state; undefined if it is valid. */
  readonly problem: (operation: Of, limits: Limits) => string | undefined
  /** Its approximate size in memory and on the wire, in bytes. */
  readonly size: (operation: Of) => number
  /** How many steps or nodes it has. */
  readonly count: (operation: Of) => number
  /** Its native steps. */
  readonly steps: (operation: Of) => readonly Step[]
  /** Whether it writes a native value. Such a write fails while the disks are full; others wait. */
  readonly writesValue: (operation: Of) => boolean
  /** Whether it may write a key that outlasts the session of its submitter. */
  readonly mayAddData: (operation: Of) => boolean
  /** The same operation, with each native value in a buffer of its own. */
  readonly withOwnValues: (operation: Of) => Of
  /** What a refusal is about. `step` is the one that the refusal names. */
  readonly refused: (operation: Of, step: number | undefined) => RefusedPart
  readonly encode: (operation: Of) => Wire
  /** Gets a message that has this kind's field. Returns undefined if a number is out of range. */
  readonly decode: (wire: Required<Wire>) => Of | undefined
}

/** The part of an operation that the state refused, for an error message. */
export interface RefusedPart {
  /** A path, or words such as "the transaction". */
  readonly subject: string
  /** What the numbers of a mismatch are. */
  readonly compares: 'version' | 'revision'
  /** Set for a step of a transaction. */
  readonly index?: number
}

/** A row for every type in the union `Of`. */
export type Kinds<Of extends { readonly type: string }, Wire> = {
  readonly [Type in Of['type']]: Kind<Extract<Of, { readonly type: Type }>, Wire>
}

/** Compiles only if the function `Find` can return every one of `Types`. */
export type FindsAll<Types, Find extends (wire: never) => unknown> = [Types] extends [
  ReturnType<Find>,
]
  ? true
  : { readonly missing: Exclude<Types, ReturnType<Find>> }

export function withOwnValue<Of extends { readonly value: Uint8Array }>(holder: Of): Of {
  return { ...holder, value: new Uint8Array(holder.value) }
}
