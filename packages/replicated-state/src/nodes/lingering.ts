/** ZooKeeper's containers and TTL nodes expire like other keys, but only when they are childless. */
import type { Edited } from '../kv/edit.ts'
import type { KeyValue } from '../kv/key-table.ts'
import { containerLingerMs } from '../limits.ts'

/** A key that waits for its children is looked at again no more often than this. */
const minRecheckMs = 1_000

/** Postpones the expiry of a due key that has to stay, and returns whether it did. */
export function postponeExpiry({ tree, records, time }: Edited, path: string): boolean {
  const record = records.stored(path)
  if (record?.lingers === undefined) return false
  const isUnused = record.lingers === 'container' && record.childrenCreated === 0
  if (!isUnused && !tree.hasChildren(path)) return false
  const key = tree.get(path) as KeyValue
  const waitMs = Math.min(Math.max(key.ttlMs ?? 0, minRecheckMs), containerLingerMs)
  tree.put({ ...key, expiresAt: time + waitMs })
  tree.clean()
  return true
}
