import { createHash } from 'node:crypto'

/** The first of `count` consecutive seeds that follow from a text, such as a commit's hash. */
export function firstSeedOf(text: string, count: number): number {
  return createHash('sha256').update(text).digest().readUInt32BE() % (2 ** 32 - count)
}
