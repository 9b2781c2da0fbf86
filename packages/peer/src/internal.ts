/**
 * The peer's internals, for the packages that are always bundled with it. No application can import
 * them, so their names may change.
 */

export type { CopyScope } from './admin/copy-access.ts'
export { checkPeer } from './arguments/check-peer.ts'
export type { ServerOptions, Subnet, TlsSettings } from './contract/gateway.ts'
export type { HostFactory } from './contract/peer-host.ts'
export { type PlainView, plainViewOf } from './contract/view.ts'
export {
  internalsOf,
  type NodeAccess,
  type ObserverAccess,
  type PeerInternals,
} from './core/internals.ts'
export { startPeer } from './create-peer.ts'
export { peerVariables } from './env/options-from-env.ts'
export * as parsers from './env/parsers.ts'
export * as secretFile from './env/secret-file.ts'
export { slipInValue } from './env/slips.ts'
export { isServiceLink, secretNames, variablesIn } from './env/variables.ts'
export { Admission, ipOf } from './host/gateway/admission.ts'
export { RunningJobs } from './jobs/running-jobs.ts'
export { copyOfKey } from './model/copies.ts'
export { stoppedError } from './model/errors.ts'
export type { ResolvedOptions } from './options/peer-options.ts'
export { resolveOptions } from './options/resolve.ts'
export { isSignalled } from './process/drain-then-stop.ts'
export {
  type SyncMessage,
  syncChannel,
  type WriteMessage,
  writeChannel,
} from './reporting/diagnostics.ts'
export { silentLogger } from './reporting/logger.ts'
export * from './stateless.ts'
export { blockedSecondsOf, blockRemedy, describeBlock } from './status/blocked-members.ts'
export { clustersOf, type SeenCluster } from './status/clusters.ts'
export {
  describeFolders,
  type FolderUsage,
  findLargestFolders,
  nearlyFullShare,
  storeBytesOf,
} from './status/store-usage.ts'
export { type ReporterOptions, UpdateReporter } from './worker/reporter.ts'
