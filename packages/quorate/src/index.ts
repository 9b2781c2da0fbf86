/**
 * Coordination inside your own processes, with no server to run: exactly one leader, keys that are
 * deleted when their owner is gone, and watches instead of polling.
 *
 * Quorate is for coordination. It is not a general database or a message queue.
 *
 * ```ts
 * import { createPeer } from 'quorate'
 *
 * await using peer = await createPeer({ cluster: 'orders', bootstrap: 'auto' })
 * await peer.ready()
 * await peer.state.create('/workers/a', new Uint8Array([1]), { ephemeral: true })
 * ```
 *
 * @packageDocumentation
 */
import './node-version.ts'

export type {
  PeerReport,
  Report,
  ReportedList,
  ReportedPath,
  ReportedVoter,
} from '@quorate/cluster'
export {
  type Address,
  type PeerId,
  type Ports,
  QuorateError,
  type Secret,
  type Secrets,
  type Term,
  tokenOf,
} from '@quorate/kernel'
export type { Change, Cursor, Feature, KeyValue, WatchBatch } from '@quorate/replicated-state'
export type { ResolveFunction } from '@quorate/runtime'
export { emitWarning } from '@quorate/runtime'
export type { AdvanceOptions } from './admin/advance.ts'
export type { KeepClusterOptions } from './admin/cluster-choice.ts'
export type { Features } from './admin/features.ts'
export type { ReconfigureOptions } from './admin/reconfiguration.ts'
export type { Recovered, RecoverOptions } from './admin/recovery.ts'
export type { ReportsOptions } from './admin/reports.ts'
export { createPeer } from './create-peer.ts'
export { OperationAbandonedError, type Outcome, TransactionFailedError } from './errors.ts'
export type { Leader, PeerEvents } from './events.ts'
export { GuardedEmitter, type GuardedEmitterOptions } from './guarded-emitter.ts'
export { onPorts } from './host/ports-host.ts'
export type { Drained, DrainOptions } from './jobs/drain-options.ts'
export type { JobCall, Jobs } from './jobs/jobs.ts'
export type { Lease } from './leases/lease.ts'
export type { LeaseOptions } from './leases/leases.ts'
export type { Logger } from './logger.ts'
export { onAbort } from './on-abort.ts'
export type { PeerOptions, TimingOptions } from './options/peer-options.ts'
export { Peer, type PeerSettings } from './peer.ts'
export { sharedPeer } from './process/shared-peer.ts'
export { type RealTime, type RealTimer, realTime } from './real-time.ts'
export type { Member } from './state/copies.ts'
export type { Condition, CreateOptions, DeleteOptions, SetOptions } from './state/key-operations.ts'
export type { AbortOptions, Waiting } from './state/operation-arguments.ts'
export type { ChildrenRange, Entries, EntriesRange } from './state/ranges.ts'
export type { Session, SessionStatus } from './state/session.ts'
export type { Children, LocalState, State, WatchOptions } from './state/state.ts'
export type { Transaction, TransactionResult } from './state/transaction.ts'
export type { Inspection } from './status/inspection.ts'
export type { Leadership } from './status/leadership.ts'
export type { Members } from './status/members.ts'
export type { Json, Metadata } from './status/metadata.ts'
export type { Quorum, QuorumVoter } from './status/quorum.ts'
export type { Decoded, DecodedBatch } from './views/decoded.ts'
export { stringifyJson } from './views/json-text.ts'
export type { StateView } from './views/state-view.ts'
export type { ViewTransaction } from './views/view-transaction.ts'
