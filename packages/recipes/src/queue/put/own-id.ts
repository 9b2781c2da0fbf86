/** Notices a handler that puts the id of its own item. That id is still in use, so the put stores nothing. */
import type { KeyPeer } from '../../peer/key-peer.ts'
import { PeerCache } from '../../peer/peer-cache.ts'
import { warn } from '../../warning.ts'
import type { QueueKeys } from '../keys.ts'
import type { PutOptions } from './options.ts'

const warned = new PeerCache<true>('own-id-warnings')

/** What the handler of the item with this id holds, for `jobs.call`. */
export function holdOf(peer: KeyPeer, keys: QueueKeys, id: string): string {
  return `${peer.state.cursor.cluster}${keys.folder} ${id}`
}

/** Warns once for each queue. An explicit `ifExists: 'ignore'` is deliberate. */
export function warnIfOwnId(peer: KeyPeer, keys: QueueKeys, { id, ifExists }: PutOptions): void {
  if (id === undefined || ifExists !== undefined) return
  const calls = peer.jobs.enclosing()
  if (!calls.some(({ holds }) => holds.includes(holdOf(peer, keys, id)))) return
  warned.get(peer.state, keys.folder, () => {
    const problem = `a handler of ${keys.folder} put its own id ${JSON.stringify(id)}, which is in use until the handler ends, so the put stores nothing`
    warn(peer, `${problem}; to run the item again, pass ifExists: 'replace'`)
    return true
  })
}
