/** Reads the keys of a watch's resync, in a way whose first step stays short for any number of keys. */
import type { KeyList, KeyValue } from '../kv/key-table.ts'
import { atOnce, type Sliced, sorted } from '../kv/sliced.ts'
import type { Tree } from '../kv/tree.ts'
import { isSeen } from './hub.ts'
import type { ReadEntries } from './queue.ts'

/** Walking this many nodes of the tree takes about 20 ms. */
const maxWalkedNodes = 16_384

/**
 * Returns what `tree.entries` does. For a large subtree it takes only a frozen list of all keys, which
 * is a plain copy of an array, and leaves the rest to `gather`.
 */
export function readForResync(
  tree: Tree,
  path: string,
  recursive: boolean,
): ReturnType<ReadEntries> {
  const nodes = recursive ? tree.countBelow(path) : tree.countChildren(path)
  if (nodes <= maxWalkedNodes) return tree.entries(path, recursive)
  const all = tree.list()
  const gather = () => gathered(all, path, recursive)
  let entries: readonly KeyValue[] | undefined
  return {
    revision: tree.revision,
    gather,
    get entries() {
      entries ??= atOnce(gather())
      return entries
    },
  }
}

function* gathered(all: KeyList, path: string, recursive: boolean): Sliced<readonly KeyValue[]> {
  const found: { readonly order: string; readonly key: KeyValue }[] = []
  for (let position = 0; position < all.length; position++) {
    const key = all.at(position)
    // With the lowest character as separator, a key's subtree sorts before its next sibling.
    if (isSeen(key.path, path, recursive))
      found.push({ order: key.path.replaceAll('/', '\0'), key })
    if (position % 256 === 255) yield 256
  }
  const inOrder = yield* sorted(found, (a, b) => (a.order < b.order ? -1 : 1))
  return inOrder.map(({ key }) => key)
}
