/**
 * The names of items' keys. A name carries what must stay with the item: its id and its used
 * attempts. A value stays exactly as it was put.
 */

import { randomInt } from 'node:crypto'
import { requireRule } from '@quorate/peer/stateless'

/** The folders that an item moves between. `items` has the waiting and the active ones. */
export type Folder = 'items' | 'delayed' | 'failed'

export interface Label {
  /** The id that the producer gave. */
  readonly id: string | undefined
  /** The attempts that were used before the item came to this key. */
  readonly attempts: number
}

export interface Place extends Label {
  readonly folder: Folder
  /** Orders the folder: the position in `items`, the due time, or the time of the failure. */
  readonly number: number
  /** Makes the name unique. */
  readonly nonce: string
}

export const noLabel: Label = { id: undefined, attempts: 0 }

const numberLength = 16
const maxIdBytes = 200
const folders: Record<string, Folder> = { i: 'items', d: 'delayed', f: 'failed' }

/** Nonces count up, so that a process's items with one due time keep their order. */
let lastNonce = randomInt(2 ** 47)

export function newPlace(folder: Folder, number: number, { id, attempts }: Label): Place {
  return { folder, number, id, attempts, nonce: (++lastNonce).toString(16).padStart(12, '0') }
}

export function digitsOf(number: number): string {
  return String(number).padStart(numberLength, '0')
}

/** The position of an item in `items`. Every release reads it from the end of the name. */
export function numberOf(name: string | undefined): number {
  return Number(name?.slice(-numberLength)) || 0
}

/** When a delayed item is due, or when a failed one failed. It is 0 for a name that other code wrote. */
export function timeOf(name: string): number {
  return Number(name.slice(0, numberLength)) || 0
}

export function nameOf(place: Place): string {
  const { folder, number, id, attempts } = place
  const labelled = id === undefined ? stemOf(place) : `${stemOf(place)}-${encodeURIComponent(id)}`
  if (folder !== 'items') return labelled
  const hasLabel = id !== undefined || attempts > 0
  return `item-${hasLabel ? `${labelled}-` : ''}${digitsOf(number)}`
}

function stemOf({ number, attempts, nonce }: Place): string {
  return `${digitsOf(number)}-${String(attempts).padStart(4, '0')}-${nonce}`
}

/** A name without a label, or one that other code wrote, has no id and no attempts. */
export function labelOf(name: string): Label {
  const labelled = name.startsWith('item-') ? name.slice(5, -numberLength - 1) : name
  const [, attempts, id] = /^\d{16}-(\d{4})-[\da-f]{12}(?:-(.+))?$/.exec(labelled) ?? []
  if (attempts === undefined) return noLabel
  try {
    return { id: id && decodeURIComponent(id), attempts: Number(attempts) }
  } catch {
    return noLabel
  }
}

/** The value of an id's key. Its size is fixed, so an item that could be put can also be moved. */
export function pointerTo(place: Place): Uint8Array {
  return Buffer.from(place.folder[0] + stemOf(place))
}

export function placeOf(id: string, pointer: Uint8Array): Place | undefined {
  const [, letter = '', number, attempts, nonce = ''] =
    /^([idf])(\d{16})-(\d{4})-([\da-f]{12})$/.exec(Buffer.from(pointer).toString()) ?? []
  const folder = folders[letter]
  return folder && { folder, id, number: Number(number), attempts: Number(attempts), nonce }
}

export function checkId(id: string): void {
  const isText = typeof id === 'string' && id !== '' && id.isWellFormed()
  const isId = isText && Buffer.byteLength(id) <= maxIdBytes
  requireRule('id', id, isId, `a string of 1 to ${maxIdBytes} bytes of well-formed Unicode`)
}
