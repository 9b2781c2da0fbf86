/**
 * Stores instances as sequential ephemeral keys. All peers see the same list in the same order, and
 * an instance is removed when its peer's session ends.
 */

import type { RecipePeer } from '../arguments.ts'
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
    async *changes({ signal }) {
      yield* state.watch(folder, { from: 'snapshot', signal })
    },
    ended: (signal) => endOfPeer(peer, signal),
  }
}

function instanceOf({ path, peer, data }: TicketEntry): Instance {
  return { id: path, peer, data }
}
