/** Bounds the label `name`, whose values the application chooses. */
import { createHash } from 'node:crypto'

/** For each of queues, schedules and sets of shards. */
export const maxNames = 100

/** The names beyond `maxNames` are summed under this one. */
export const otherNames = '(other)'

const maxLength = 100

/** Returns the name, or a short and distinct stand-in for one that is too long, reserved or not valid text. */
export function labelOf(name: string): string {
  if (name.length <= maxLength && name.isWellFormed() && name !== otherNames) return name
  const hash = createHash('sha256').update(name, 'utf16le').digest('hex').slice(0, 8)
  return `${name.slice(0, maxLength - 9).toWellFormed()}~${hash}`
}
