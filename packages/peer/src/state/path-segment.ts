/**
 * Turns any string into one path segment. Different strings give different segments, because
 * escaping can be undone and never produces the mark of a hashed segment. The results are a stored
 * format, here and in the names of the recipes.
 */
import { createHash } from 'node:crypto'
import { requireRule } from '../arguments/rules.ts'

/** Separates the readable start of a long text from its hash. @internal */
export const hashMark = '%%'

/**
 * Returns a valid path segment of at most 200 bytes for any string, such as a URL or an email address:
 * `` `/codes/${pathSegment(email)}` ``. Different strings give different segments, and a string
 * gives the same segment in every release. A long string becomes its start and its SHA-256.
 */
export function pathSegment(text: string): string {
  requireRule('text', text, typeof text === 'string', 'a string (convert an id with String(id))')
  return escapedWithin(text, 200) || hashedSegment(text, 20)
}

/** Escapes what a path cannot contain. Returns '' if the result would be too long. @internal */
export function escapedWithin(text: string, maxBytes: number): string {
  const segment = text.length <= maxBytes ? escaped(text) : ''
  return Buffer.byteLength(segment) <= maxBytes ? segment : ''
}

/** Has at most 66 bytes, plus 6 for each of the `keptLength` readable characters. @internal */
export function hashedSegment(text: string, keptLength: number): string {
  // UTF-8 would give all lone surrogates the same bytes.
  const hash = createHash('sha256').update(text, 'utf16le').digest('hex')
  return `${escaped(text.slice(0, keptLength))}${hashMark}${hash}`
}

function escaped(text: string): string {
  return text.replace(/^\.|[%/\p{Control}\p{Surrogate}]/gu, (character) => {
    const hex = character.charCodeAt(0).toString(16).toUpperCase()
    return hex.length > 2 ? `%u${hex}` : `%${hex.padStart(2, '0')}`
  })
}
