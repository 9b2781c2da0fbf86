/** Reads a range of a folder's names from this peer's copy. */
import type { ChildrenRange } from '@quorate/peer'
import type { RecipeState } from '../arguments.ts'

type Local = RecipeState['local']

/** The number of names between the bounds. */
export function countNames(local: Local, folder: string, range: ChildrenRange = {}): number {
  return local.children(folder, { ...range, limit: 0 }).count ?? 0
}

export function lastName(local: Local, folder: string): string | undefined {
  return local.children(folder, { limit: 1, reverse: true }).names[0]
}

/** Yields the names in growing pages, so that a reader that stops early has read only a few. */
export function* eachName(
  local: Local,
  folder: string,
  range: Omit<ChildrenRange, 'limit'> = {},
): Generator<string, void, undefined> {
  let rest = range
  for (let limit = 2; ; limit *= 4) {
    const { names, count = 0 } = local.children(folder, { ...rest, limit })
    yield* names
    if (count <= limit) return
    rest = { ...rest, [range.reverse ? 'before' : 'after']: names.at(-1) }
  }
}
