/**
 * Notices that another cluster has replaced the one that was shown. The server does that for a page
 * that opens later. The page does it too, because the server may restart with the cluster.
 */
import type { Cursor, DataLoss } from './protocol.ts'

export interface Lineage {
  /** The latest position that was shown. */
  readonly seen?: Cursor | undefined
  readonly loss?: DataLoss | undefined
}

export interface Sighting {
  readonly cursor: Cursor
  /** Whether the cursor is current. Otherwise its peer may still be copying the keys. */
  readonly isLive: boolean
  readonly at: number
}

export function lineageAfter(lineage: Lineage, { cursor, isLive, at }: Sighting): Lineage {
  const { seen = cursor, loss } = lineage
  if (cursor.cluster === '') return lineage
  if (cursor.cluster === seen.cluster)
    return { seen: cursor.revision < seen.revision ? seen : cursor, loss }
  if (!isLive) return lineage
  // A recovery raises the epoch, and goes on from the survivor's revision.
  const isCertain = cursor.epoch <= seen.epoch || cursor.revision < seen.revision
  return { seen: cursor, loss: { cluster: cursor.cluster, at, isCertain } }
}
