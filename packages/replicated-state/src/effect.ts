/** What the host performs for the machine, in order. */
import type { Instant, PeerId, StorageRecord } from '@quorate/kernel'
import type { ChangeBatch } from './kv/edit.ts'
import type { OperationResult } from './kv/operation.ts'
import type { LeaseEvent, Renewal } from './leases/leases.ts'
import type { Configuration, Position, SessionId } from './log/entry.ts'
import type { StateMessage } from './message.ts'

export type SessionStatus = 'opened' | 'connected' | 'suspended' | 'expired' | 'closed'

/** Counter names: coverage in the simulator, metrics in production. */
export type StateMark =
  | 'append-rejected'
  | 'append-resent'
  | 'append-unwritten'
  | 'caller-committed'
  | 'commit-recalled'
  | 'conflict-truncated'
  | 'crash-expired'
  | 'crash-reported'
  | 'foreign-cluster'
  | 'gossip-gap'
  | 'gossip-known'
  | 'gossip-not-taken'
  | 'gossip-published'
  | 'gossip-taken'
  | 'gossip-too-large'
  | 'learner-asked'
  | 'learners-full'
  | 'lease-expired'
  | 'keep-alive-refused'
  | 'keys-expired'
  | 'log-compacted'
  | 'log-lost'
  | 'log-time-noted'
  | 'operation-doubled'
  | 'operation-gap'
  | 'operations-dropped'
  | 'operations-resent'
  | 'other-term'
  | 'outcome-unknown'
  | 'persisted-void'
  | 'read-retried'
  | 'seats-changed'
  | 'session-expired'
  | 'session-opened'
  | 'settings-changed'
  | 'snapshot-installed'
  | 'snapshot-malformed'
  | 'snapshot-sent'
  | 'voter-added'
  | 'voter-removed'
  | 'voters-shrunk'

export type StateEffect =
  | { readonly type: 'send'; readonly to: PeerId; readonly message: StateMessage }
  /** Publishes to every listening learner. The message may be lost. */
  | { readonly type: 'publish'; readonly message: StateMessage }
  /** Whether this peer needs the messages that others publish. */
  | { readonly type: 'listen'; readonly isListening: boolean }
  | { readonly type: 'persist'; readonly token: number; readonly records: readonly StorageRecord[] }
  /**
   * Asks the election to have a majority acknowledge a heartbeat sent after now. With `isPatient`,
   * it waits for the next regular heartbeat.
   */
  | { readonly type: 'confirm'; readonly id: number; readonly isPatient: boolean }
  /** The log was frozen by `quiesce`, and `target` has all of it. Once per leadership transfer. */
  | { readonly type: 'quiesced'; readonly target: PeerId }
  /** `peer` had acknowledged the log up to `index`, and has restarted with less. It gets it again. */
  | { readonly type: 'log-lost'; readonly peer: PeerId; readonly index: number }
  /** The latest configuration in the log changed: its voters count, committed or not. */
  | { readonly type: 'configuration'; readonly configuration: Configuration }
  /** The last accepted entry changed. */
  | { readonly type: 'position'; readonly last: Position }
  /** The learners that this peer replicates to, or would replicate to if it led. */
  | { readonly type: 'learners'; readonly learners: readonly PeerId[] }
  | {
      readonly type: 'result'
      readonly id: number
      readonly result: OperationResult
      /**
       * The number of the session that submitted the operation, and that owns its ephemeral keys.
       */
      readonly session?: number
    }
  /** The store has filled. The host tries to enable the feature `reserve`, and sends `reserve-answered`. */
  | { readonly type: 'enable-reserve' }
  /** A `put` waits. The host tries to enable the feature `set-lifetime`, and sends `set-lifetime-answered`. */
  | { readonly type: 'enable-set-lifetime' }
  /** The cluster's target number of voters is now the requested one. */
  | { readonly type: 'seats-set'; readonly id: number }
  /** Read the local state now, in the same event-loop iteration. */
  | { readonly type: 'readable'; readonly id: number }
  /** The read was refused without being sent, because too many reads are waiting. */
  | { readonly type: 'read-refused'; readonly id: number }
  /** These leases last for their timeouts, counted from when the request was dispatched. */
  | ({ readonly type: 'leases-renewed' } & Renewal)
  | LeaseEvent
  | { readonly type: 'applied'; readonly batch: ChangeBatch }
  /** A snapshot replaced the state, so watches must resync. */
  | { readonly type: 'installed'; readonly revision: number }
  /** The log was discarded. The next entries or snapshot belong to another cluster. */
  | { readonly type: 'abandoned' }
  | {
      readonly type: 'session'
      readonly status: SessionStatus
      readonly id: SessionId
      readonly deadline: Instant
    }
  | { readonly type: 'mark'; readonly mark: StateMark }
