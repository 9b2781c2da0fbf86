/**
 * An excerpt is a snapshot with a few keys, and with the results of one peer's operations. A learner
 * that names a scope gets excerpts instead of the log, so its cost does not grow with the store.
 *
 * Safety: an excerpt shows all keys of the scope at one committed index. No entry is ever applied to
 * it, because the entry's outcome may depend on other keys.
 */
import type { PeerId } from '@quorate/kernel'
import { StateCopy } from '../kv/state-copy.ts'
import type { Tree } from '../kv/tree.ts'
import type { EncodedSnapshot } from '../log/store.ts'
import { Session } from '../sessions/sessions.ts'
import { Rope } from '../snapshot/rope.ts'
import { encodeSnapshot } from '../snapshot/snapshot.ts'

const maxScopePaths = 4

/** The leader makes an excerpt in one step, and again after each change of the store. */
const maxExcerptChildren = 256

/**
 * `scope` has a path on each line. It selects that key and the first key below it, or with a final
 * slash all keys directly below it. Returns undefined if those are too many.
 */
export function excerptOf(
  whole: StateCopy,
  peer: PeerId,
  scope: string,
): EncodedSnapshot | undefined {
  const { tree, sessions, last, configuration } = whole
  const paths = scope.split('\n', maxScopePaths).flatMap((path) => selected(tree, path))
  if (configuration === undefined || paths.includes(undefined)) return undefined
  const excerpt = new StateCopy(last)
  excerpt.configuration = configuration
  excerpt.tree.revision = tree.revision
  excerpt.terms.starts.push(...whole.terms.starts)
  for (const key of paths.flatMap((path) => tree.get(path as string) ?? [])) {
    excerpt.tree.put(key)
    const [session, lease] = [sessions.get(key.owner ?? 0), whole.leases.get(key.owner ?? 0)]
    if (session !== undefined) excerpt.sessions.open(new Session(session.handle, session.id))
    if (lease !== undefined) excerpt.leases.add(lease)
  }
  const own = sessions.of(peer)
  if (own !== undefined) excerpt.sessions.open(own)
  for (const one of sessions.allEnded()) if (one.id.peer === peer) excerpt.sessions.noteEnded(one)
  for (const id of sessions.openings()) if (id.peer === peer) excerpt.sessions.noteOpening(id)
  return { last, bytes: new Rope([encodeSnapshot(excerpt)]), isExcerpt: true }
}

/** `undefined` stands for too many paths. */
function selected(tree: Tree, path: string): (string | undefined)[] {
  if (path.endsWith('/')) {
    const folder = path.slice(0, -1)
    return tree.countChildren(folder) > maxExcerptChildren
      ? [undefined]
      : [...tree.childPaths(folder)]
  }
  let below = path
  while (tree.hasChildren(below) && (below === path || !tree.has(below)))
    below += `/${tree.children(below, { limit: 1 })[0]}`
  return [path, below]
}
