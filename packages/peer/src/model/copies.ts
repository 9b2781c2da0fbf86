/**
 * Copies keys, batches and members before the application receives them, so that it cannot modify
 * the copy's versions, values or child names. A modified copy would apply the next operation
 * differently from the other copies.
 */
import { inspect } from 'node:util'
import type { Member as MemberRecord } from '@quorate/membership'
import {
  type Change,
  type KeyValue,
  keysOfResync,
  type WatchBatch,
} from '@quorate/replicated-state'
import { decodeMetadata, type Metadata } from './metadata.ts'

/** A peer as this one sees it. */
export type Member = Omit<MemberRecord, 'metadata'> & {
  /** The metadata that its application publishes. Frozen. */
  readonly metadata: Metadata
}

/** Copies any `Uint8Array`. `slice` is no substitute, because on a Buffer it shares memory. */
export function copyOfBytes(bytes: Uint8Array): Uint8Array {
  const copy = new Uint8Array(bytes.length)
  copy.set(bytes)
  return copy
}

export function copyOfKey<K extends { readonly value: Uint8Array } | undefined>(key: K): K {
  return key === undefined ? key : { ...key, value: copyOfBytes(key.value) }
}

/** Up to this size, copying a value at once is cheaper than deferring the copy. */
const copiedAtOnceBytes = 512

/**
 * Copies a batch's contents on first access, unless they are small. Thousands of watches may
 * receive one large value, and many only need to know that something changed.
 */
export function copyOfBatch(batch: WatchBatch): WatchBatch {
  if (batch.type === 'changes' && batch.changes.length === 1) {
    const { type, cursor, changes } = batch
    const isLittle = changes.every(({ value }) => value.length <= copiedAtOnceBytes)
    if (isLittle) return { type, cursor, changes: changes.map(copyOfKey) }
  }
  const own = copiedWhenRead(batch)
  // Makes `console.log` show the contents instead of `[Getter]`.
  return Object.defineProperty(own, inspect.custom, { value: () => ({ ...own }) })
}

/** A batch with more keys would take longer to copy than a time slice. */
const copiedInOneTurnKeys = 4_096
const copiedPerStepKeys = 256

/**
 * For a large batch, returns a function that copies a few keys with each call, and returns the copy
 * once it is complete. Returns undefined for any other batch.
 */
export function copierOfLargeBatch(batch: WatchBatch): (() => WatchBatch | undefined) | undefined {
  const { cursor } = batch
  if (batch.type === 'changes') {
    return copierOf(batch.changes, (changes) => ({ type: 'changes', cursor, changes }))
  }
  const complete = (entries: readonly KeyValue[]): WatchBatch => ({
    type: 'resync',
    cursor,
    entries,
  })
  const { list = [], gather } = keysOfResync(batch)
  if (gather === undefined) return copierOf(list, complete)
  const gathering = gather()
  let copier: (() => WatchBatch | undefined) | undefined
  return () => {
    if (copier !== undefined) return copier()
    const { done, value } = gathering.next()
    if (done === true) copier = copierOf(value, complete) ?? (() => complete(value.map(copyOfKey)))
    return undefined
  }
}

function copierOf<K extends { readonly value: Uint8Array }>(
  keys: { readonly length: number; at: (position: number) => K | undefined },
  complete: (copies: readonly K[]) => WatchBatch,
): (() => WatchBatch | undefined) | undefined {
  if (keys.length <= copiedInOneTurnKeys) return undefined
  const copies: K[] = []
  return () => {
    const end = Math.min(copies.length + copiedPerStepKeys, keys.length)
    while (copies.length < end) copies.push(copyOfKey(keys.at(copies.length) as K))
    return end === keys.length ? complete(copies) : undefined
  }
}

/** Returns a batch that copies the keys when they are first read, and then releases the original. */
function copiedWhenRead(batch: WatchBatch): WatchBatch {
  const { type, cursor } = batch
  let unread: WatchBatch | undefined = batch
  let own: readonly (KeyValue | Change)[] = []
  const keys = () => {
    if (unread?.type === 'resync') own = unread.entries.map(copyOfKey)
    else if (unread !== undefined) own = unread.changes.map(copyOfKey)
    unread = undefined
    return own
  }
  if (type === 'resync') {
    return {
      type,
      cursor,
      get entries() {
        return keys() as readonly KeyValue[]
      },
    }
  }
  return {
    type,
    cursor,
    get changes() {
      return keys() as readonly Change[]
    },
  }
}

export function copyOfMember(member: MemberRecord): Member {
  const { tags, metadata } = member
  return { ...member, tags: copyOfBytes(tags), metadata: decodeMetadata(metadata) }
}
