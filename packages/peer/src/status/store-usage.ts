/** How full the store is and what fills it, for the log, `quorate doctor` and the metrics. */
import { type FolderUsage, largestFolders } from '@quorate/replicated-state'
import type { ClusterView } from '../contract/view.ts'
import { isQueuePath } from '../model/queue-paths.ts'

export type { FolderUsage }

/** From this part of `limits.storeBytes` on, operators are warned. */
export const nearlyFullShare = 0.8

/** About a millisecond of work. */
const keysPerSlice = 2_048

/** The size that counts towards `limits.storeBytes`. */
export function storeBytesOf({ replica }: ClusterView['state']): number {
  return replica.bytes
}

/** Reads every key once, and awaits `pause` after each slice. */
export async function findLargestFolders(
  { tree, replica }: ClusterView['state'],
  pause: () => Promise<void>,
): Promise<FolderUsage[]> {
  const scan = largestFolders(tree, replica.queues)
  for (let steps = 1; ; steps++) {
    const step = scan.next()
    if (step.done === true) return step.value
    if (steps % keysPerSlice === 0) await pause()
  }
}

/** Such as `/recipes/queues/mails (93%, 12,000 items), /app (5%, 1 key)`. */
export function describeFolders(folders: readonly FolderUsage[]): string {
  const describe = ({ path, share, keys }: FolderUsage) => {
    const unit = `${isQueuePath(path) ? 'item' : 'key'}${keys === 1 ? '' : 's'}`
    return `${path} (${Math.round(100 * share)}%, ${keys.toLocaleString('en')} ${unit})`
  }
  return folders.map(describe).join(', ')
}
