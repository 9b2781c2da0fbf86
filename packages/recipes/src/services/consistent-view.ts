/**
 * Stores instances as sequential ephemeral keys. All peers see the same list in the same order, and
 * an instance is removed when its peer's session ends.
 */

import type { RecipePeer, RecipeState } from '../arguments.ts'
import { entriesIn, entryAt, makeEntry, type TicketEntry } from '../ephemeral/entry.ts'
import { recipePath } from '../names/recipe-keys.ts'
import { endOfPeer } from '../peer/end-of-peer.ts'
import type { Instance, View } from './view.ts'

export function consistentView(peer: RecipePeer, name: string): View {
  const { state } = peer
  const folder = recipePath('services', name)
  return {
    name,
    peer,
    list: (data, signal) => makeEntry(peer, { folder, kind: 'instance', data }, signal),
    sync: (options) => state.sync(options),
    instances: () => entriesIn(state.local, folder).map(instanceOf),
    // Names only grow, so a new instance changes the last name, and a removal alone the count.
    version() {
      const { cluster, epoch } = state.cursor
      const range = { after: 'instance-', before: 'instance-:', limit: 1, reverse: true }
      const { names, count } = state.local.children(folder, range)
      return `${cluster}/${epoch}/${count}/${names[0]}`
    },
    instance(id) {
      const entry = entryAt(state.local, id)
      return entry && instanceOf(entry)
    },
    changes: ({ signal }) => changes(state, folder, signal),
    ended: (signal) => endOfPeer(peer, signal),
  }
}

/** Decodes each instance once, and lists none for a batch that the last list has covered. */
async function* changes(
  state: RecipeState,
  folder: string,
  signal: AbortSignal | undefined,
): AsyncGenerator<Instance[], void, undefined> {
  const known = new Map<string, { readonly instance: Instance; readonly readAt: number }>()
  let listedAt = -1
  const read = (name: string) => {
    const entry = entryAt(state.local, `${folder}/${name}`)
    if (entry !== undefined) known.set(name, { instance: instanceOf(entry), readAt: listedAt })
    return known.get(name)
  }
  for await (const batch of state.watch(folder, { from: 'snapshot', signal })) {
    const { revision } = batch.cursor
    let isOutdated = batch.type === 'resync' || revision > listedAt
    if (batch.type === 'resync') known.clear()
    for (const { path } of batch.type === 'changes' ? batch.changes : []) {
      const name = path.slice(folder.length + 1)
      if ((known.get(name)?.readAt ?? revision) >= revision) continue
      known.delete(name)
      // Other code has overwritten the key, so the last list has its former value.
      isOutdated ||= state.local.get(path) !== undefined
    }
    if (!isOutdated) continue
    listedAt = state.cursor.revision
    const { names } = state.local.children(folder)
    yield names.flatMap((name) => (known.get(name) ?? read(name))?.instance ?? [])
  }
}

function instanceOf({ path, peer, data }: TicketEntry): Instance {
  return { id: path, peer, data }
}
