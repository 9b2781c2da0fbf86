/** Turns any string into one path segment and back. Different strings give different segments. */
import { createHash } from 'node:crypto'

/** Leaves space for a recipe's folder and keys within the default limit of 1,024 bytes. */
const maxSegmentBytes = 900
/** The characters of a longer name that stay readable in its segment. */
const keptLength = 100
/** Separates those characters from the hash. Escaping never produces it. */
const hashMark = '%%'

/** Escapes what a path cannot contain. A name that would be too long becomes its start and hash. */
export function segmentOf(name: string): string {
  const segment = name.length <= maxSegmentBytes ? escaped(name) : undefined
  const fits = segment !== undefined && Buffer.byteLength(segment) <= maxSegmentBytes
  return fits ? segment : hashedSegmentOf(name)
}

export function hashedSegmentOf(name: string): string {
  // UTF-8 would give all lone surrogates the same bytes.
  const hash = createHash('sha256').update(name, 'utf16le').digest('hex')
  return `${escaped(name.slice(0, keptLength))}${hashMark}${hash}`
}

export function nameOfSegment(segment: string): { name: string; isTruncated: boolean } {
  const [start = '', hash] = segment.split(hashMark)
  const name = start.replace(/%([0-9A-F]{2})|%u([0-9A-F]{4})/g, (_, byte, unit) =>
    String.fromCharCode(Number.parseInt(byte ?? unit, 16)),
  )
  return { name, isTruncated: hash !== undefined }
}

function escaped(name: string): string {
  return name.replace(/^\.|[%/\p{Control}\p{Surrogate}]/gu, (character) => {
    const hex = character.charCodeAt(0).toString(16).toUpperCase()
    return hex.length > 2 ? `%u${hex}` : `%${hex.padStart(2, '0')}`
  })
}
