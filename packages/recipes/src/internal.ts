/**
 * What `@quorate/inspect` needs to know about the recipes' keys. No application can import this entry.
 * The separate build copies it into `quorate`, so it must not export state that the recipes share.
 */
export { decodeTag, inLogOrder, listContenders } from './locks/contenders.ts'
export { queueEntry } from './locks/queue-entry.ts'
export {
  countHolders,
  electionRules,
  lockRules,
  readWriteRules,
  semaphoreRules,
} from './locks/rules.ts'
export { joinTwins, keysOfContender } from './locks/twins.ts'
export { shortPath } from './names/recipe-keys.ts'
export {
  type QueueItemStatus,
  type QueueStatus,
  queueBackoffs,
  queueGroups,
  queueHead,
  queueItems,
  queueSchedules,
  queueStatus,
} from './queue/status.ts'
export { whenNative } from './queue/upgrade/gate.ts'
export { oldQueuesIn } from './queue/upgrade/old-keys.ts'
export { oldQueuePaths } from './queue/upgrade/old-queue.ts'
export { retryFailedItems } from './queue/writes/repairs.ts'
export { scheduleFolders } from './scheduler/keys.ts'
export { runDeadline } from './scheduler/status.ts'
