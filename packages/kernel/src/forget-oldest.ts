/**
 * Bounds a map or set that other peers can fill. If it has more than `maxSize` entries, deletes the
 * one that was inserted first and returns its key. Call it after each insertion.
 */
export function forgetOldest<Key>(
  entries: Map<Key, unknown> | Set<Key>,
  maxSize: number,
): Key | undefined {
  if (entries.size <= maxSize) return undefined
  const oldest = entries.keys().next().value as Key
  entries.delete(oldest)
  return oldest
}
