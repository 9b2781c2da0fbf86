/**
 * The one entry through which Quorate's other packages reach the peer's internals. No application
 * can import it, so its names may change.
 */

// Stateless helpers. The recipes may import only these, because the separate package
// `@quorate/recipes` bundles a copy of them, and must accept a peer of an earlier release.
// A copy must work beside the original. `detached` needs one value for the whole process, and keeps it
// in `processWide`, where every copy finds the same one.

export { checkedPath, checkOptions, noOptions } from './arguments/operation-arguments.ts'
export { given, isWhole, requireBoolean, requireFields, requireRule } from './arguments/rules.ts'
export { detached } from './async/async-context.ts'
export { maxTimerMs } from './async/max-timer.ts'
export { unlessAborted } from './async/unless-aborted.ts'
export { within } from './async/within.ts'
export { type DueClock, dueClockKey } from './clocks/due-clock.ts'
export { type JobHazards, jobHazardsKey, type StallWatch } from './jobs/job-hazards.ts'
export { type Codec, jsonCodec, textCodec } from './views/codecs.ts'

// For the packages that are always bundled with the peer.

export { processWide } from './async/process-wide.ts'
export type { ServerOptions, Subnet, TlsSettings } from './contract/gateway.ts'
export type { HostFactory } from './contract/peer-host.ts'
export {
  internalsOf,
  type NodeAccess,
  type ObserverAccess,
  type PeerInternals,
} from './core/internals.ts'
export { Admission, ipOf } from './host/gateway/admission.ts'
export { copyOfKey } from './model/copies.ts'
export { stoppedError } from './model/errors.ts'
export type { ResolvedOptions } from './options/peer-options.ts'
export { resolveOptions } from './options/resolve.ts'
export {
  type SyncMessage,
  syncChannel,
  type WriteMessage,
  writeChannel,
} from './reporting/diagnostics.ts'
export { silentLogger } from './reporting/logger.ts'
export { clustersOf, type SeenCluster } from './status/clusters.ts'
export {
  describeFolders,
  type FolderUsage,
  findLargestFolders,
  nearlyFullShare,
  storeBytesOf,
} from './status/store-usage.ts'
