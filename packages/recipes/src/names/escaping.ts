/** Turns a name into one path segment and back. It is like `pathSegment`, but keeps longer names. */
import { escapedWithin, hashedSegment, hashMark } from '@quorate/peer/stateless'

/** Leaves space for a recipe's folder and keys within the default limit of 1,024 bytes. */
const maxSegmentBytes = 900
/** The characters of a longer name that stay readable in its segment. */
const keptLength = 100

/** Escapes what a path cannot contain. A name that would be too long becomes its start and hash. */
export function segmentOf(name: string): string {
  return escapedWithin(name, maxSegmentBytes) || hashedSegmentOf(name)
}

export function hashedSegmentOf(name: string): string {
  return hashedSegment(name, keptLength)
}

export function nameOfSegment(segment: string): { name: string; isTruncated: boolean } {
  const [start = '', hash] = segment.split(hashMark)
  const name = start.replace(/%([0-9A-F]{2})|%u([0-9A-F]{4})/g, (_, byte, unit) =>
    String.fromCharCode(Number.parseInt(byte ?? unit, 16)),
  )
  return { name, isTruncated: hash !== undefined }
}
