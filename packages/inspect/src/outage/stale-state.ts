/** Finds the newest state that can be read without a quorum. */
import { decodeTags } from '@quorate/cluster'
import type { Peer } from '@quorate/peer'
import { type CopyScope, internalsOf } from '@quorate/peer/internal'
import type { StateCopy } from '@quorate/replicated-state'
import { storeSizeOf } from '../cluster/store.ts'
import type { Outage, StaleSource, StoreSize } from './outage.ts'

export interface StaleState {
  readonly source: StaleSource
  /** Undefined if the state is this peer's own copy. */
  readonly copy: StateCopy | undefined
  readonly store: StoreSize
}

/** A member that does not send its state costs 5 s. */
const maxAsked = 2

/** Undefined if this peer has applied nothing. */
export function ownState(peer: Peer): StaleState | undefined {
  const { id, name, log, store } = peer.inspect()
  if (log.appliedIndex === 0) return undefined
  return {
    source: { id, name, revision: log.revision },
    copy: undefined,
    store: storeSizeOf({ store }),
  }
}

/**
 * Fetches a copy if a reachable peer of this cluster has applied more than `known`. Otherwise resolves
 * with `known`. `onProgress` gets the number of bytes that have arrived. With `scope`, the copy and
 * its `store` may lack all other keys.
 */
export async function newestState(
  peer: Peer,
  { reachable }: Outage,
  known: StaleState | undefined,
  signal: AbortSignal,
  onProgress?: (bytes: number) => void,
  scope?: CopyScope,
): Promise<StaleState | undefined> {
  const { id: clusterId } = peer.inspect().cluster
  const newer = reachable
    .filter(
      ({ id, revision }) => id !== peer.id && (revision ?? -1) > (known?.source.revision ?? -1),
    )
    .filter(({ id }) => clusterId === undefined || clusterOf(peer, id) === clusterId)
    .sort((a, b) => (b.revision ?? 0) - (a.revision ?? 0))
  for (const { id, name } of newer.slice(0, maxAsked)) {
    const copy = await internalsOf(peer)?.copies.copyOf(id, signal, onProgress, { scope })
    if (copy === undefined) continue
    const { revision, size: keys } = copy.tree
    const store = { keys, bytes: copy.bytes, maxBytes: copy.limits.storeBytes }
    return { source: { id, name, revision }, copy, store }
  }
  return known
}

function clusterOf({ members }: Peer, id: string): string | undefined {
  const member = members.get(id)
  return member && decodeTags(member.tags).clusterId
}
