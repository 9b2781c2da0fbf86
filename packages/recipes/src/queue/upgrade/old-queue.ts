/** Reads from this replica a queue that is still stored in keys. Its converted items are not part of it. */
import type { ChildrenRange } from '@quorate/peer'
import type { Item } from '@quorate/peer/stateless'
import type { RecipePeer } from '../../arguments.ts'
import { entriesIn } from '../../ephemeral/entry.ts'
import { countNames, eachName } from '../../keys/child-names.ts'
import { recordOf } from '../../keys/json.ts'
import { dueClockOf } from '../../peer/due-clock.ts'
import {
  digitsOf,
  type Folder,
  folders,
  type KeySource,
  type OldItem,
  oldItem,
  textOf,
} from './old-keys.ts'

type State = Item['state']

const roots = ['/recipes/queues', '/recipes/escaped/queues']

export function oldQueuePaths({ state: { local } }: RecipePeer): string[] {
  return roots.flatMap((root) => local.children(root).names.map((name) => `${root}/${name}`))
}

export function hasOldKeys({ state: { local } }: RecipePeer, path: string): boolean {
  if (!roots.some((root) => path.startsWith(root))) return false
  return local.get(path) !== undefined || countNames(local, path) > 0
}

export function oldQueueOf(peer: RecipePeer, path: string): OldQueue | undefined {
  return hasOldKeys(peer, path) ? new OldQueue(peer, path) : undefined
}

/** Do not keep it across an `await`. */
export class OldQueue implements KeySource {
  readonly #local: RecipePeer['state']['local']
  readonly #path: string
  readonly #nowMs: number

  constructor(peer: RecipePeer, path: string) {
    this.#local = peer.state.local
    this.#path = path
    this.#nowMs = Math.floor(dueClockOf(peer).now())
  }

  readonly get: KeySource['get'] = (path) => this.#local.get(path)
  readonly names: KeySource['names'] = (folder) => eachName(this.#local, folder)

  get isPaused(): boolean {
    return this.get(`${this.#path}/paused`) !== undefined
  }

  get workers(): { id: string; name: string; concurrency: number }[] {
    return entriesIn(this.#local, `${this.#path}/roster`).map(({ peer, data }) => ({
      ...peer,
      concurrency: Number(recordOf(data)?.concurrency) || 1,
    }))
  }

  sizeOf(folder: Folder | 'workers', range?: ChildrenRange): number {
    return countNames(this.#local, `${this.#path}/${folder}`, range)
  }

  /** A delayed item that is due is waiting. */
  count(state: State): number {
    if (state === 'active') return [...this.#active()].length
    if (state === 'failed') return this.sizeOf('failed')
    const due = this.sizeOf('delayed', { before: digitsOf(this.#nowMs + 1) })
    if (state === 'delayed') return this.sizeOf('delayed') - due
    return this.sizeOf('items') - this.count('active') + due
  }

  /** Failed items come newest first, and the others in the order in which they run. */
  *list(state: State): Generator<OldItem> {
    const bound = digitsOf(this.#nowMs + 1)
    if (state === 'active') return yield* this.#active()
    if (state === 'failed') return yield* this.#each('failed', { reverse: true })
    if (state === 'delayed') return yield* this.#each('delayed', { after: bound })
    yield* this.#each('items').filter((item) => item.state !== 'active')
    yield* this.#each('delayed', { before: bound })
  }

  idPath(id: string): string {
    return `${this.#path}/ids/id-${encodeURIComponent(id)}`
  }

  /** The id of a failed item that was put without one is the name of its key. */
  find(id: string): OldItem | undefined {
    if (/^\d{16}-\d{4}-[\da-f]{12}$/.test(id) && this.#item('failed', id))
      return this.#item('failed', id)
    const pointer = textOf(this.get(this.idPath(id)))
    const folder = folders.find((one) => one[0] === pointer[0])
    const label = `${pointer.slice(1)}-${encodeURIComponent(id)}`
    const name = folder === 'items' ? `item-${label}-${pointer.slice(1, 17)}` : label
    return folder && this.#item(folder, name)
  }

  *#active(): Generator<OldItem> {
    for (const item of this.#each('items')) {
      if (item.state === 'active') yield item
      // Items are first taken in order, so no later one is active.
      else if (item.claim === 1) return
    }
  }

  *#each(folder: Folder, range?: ChildrenRange): Generator<OldItem> {
    for (const name of eachName(this.#local, `${this.#path}/${folder}`, range)) {
      const item = this.#item(folder, name)
      if (item !== undefined) yield item
    }
  }

  #item(folder: Folder, name: string): OldItem | undefined {
    return oldItem(this, { queue: this.#path, folder, name }, this.#nowMs)
  }
}
