/** Works out from the oracle's changes at which revisions a path has gained or lost a child. */
import type { Oracle } from '../oracle.ts'

interface ChildList {
  /** For each child, the number of keys at or below it. */
  readonly keys: Map<string, number>
  /** For each revision so far, whether a child came or went. */
  readonly changed: boolean[]
}

export class ChildLists {
  readonly #oracle: Oracle
  readonly #lists = new Map<string, ChildList>()

  constructor(oracle: Oracle) {
    this.#oracle = oracle
  }

  hasChanged(path: string, revision: number): boolean {
    const list: ChildList = this.#lists.get(path) ?? { keys: new Map(), changed: [] }
    this.#lists.set(path, list)
    const prefix = path === '/' ? path : `${path}/`
    const { revisions, base } = this.#oracle
    while (list.changed.length <= Math.min(revision - base, revisions.length - 1)) {
      let hasChanged = false
      for (const change of revisions[list.changed.length]?.batch.changes ?? []) {
        if (change.type === 'update' || !change.path.startsWith(prefix)) continue
        const [child = ''] = change.path.slice(prefix.length).split('/')
        const before = list.keys.get(child) ?? 0
        const after = before + (change.type === 'create' ? 1 : -1)
        list.keys.set(child, after)
        hasChanged ||= before === 0 || after === 0
      }
      list.changed.push(hasChanged)
    }
    return list.changed[revision - base] === true
  }
}
