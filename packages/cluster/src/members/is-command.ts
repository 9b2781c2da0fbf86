import type { Member } from '@quorate/membership'
import { toString as asText } from 'uint8arrays/to-string'
import { decodeTags } from '../wire/tags.ts'

/** The `quorate` command of every release has this key in its metadata. */
export function isCommand({ tags, metadata }: Member): boolean {
  return decodeTags(tags).isObserver === true && asText(metadata).includes('quorate.command')
}
