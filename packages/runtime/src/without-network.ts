/** What a package beside `quorate` bundles in place of this package's entry point. */
export { syncDirectory } from './storage/sync-file.ts'
export { nextTick } from './time/real-time.ts'
