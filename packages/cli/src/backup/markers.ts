/** The keys that a restore or an import writes for itself. The markers are not part of a backup. */

/** Exists from the first change of a restore to its last. `markerValue` gives its value. */
export const restoreMarker = '/quorate/restore'

/** An ephemeral key that keeps two restores from running at once. */
export const restoreOwner = '/quorate/restore-owner'

/** Says which backup's queue items were imported last, and how far. No queue has this path. */
export const queueReceipt = '/recipes/queues'

export function isMarker(path: string): boolean {
  return path === restoreMarker || path === restoreOwner || path === queueReceipt
}

/** The id of what is being restored, and after a space the subtree, unless that is the whole tree. */
export function markerValue(id: string, subtree: string): string {
  return subtree === '/' ? id : `${id} ${subtree}`
}

export function subtreeOfMarker(value: string): string {
  return /^\S* (\/.*)$/s.exec(value)?.[1] ?? '/'
}

/** Each import leaves a key whose path begins so. The gateway hides these keys, and a backup has them. */
export const receiptPrefix = '/zookeeper/import-'

export function isReceipt(path: string): boolean {
  return path.startsWith(receiptPrefix) && /^[0-9a-f]{16}$/.test(path.slice(receiptPrefix.length))
}
