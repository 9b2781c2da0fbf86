/** The messages between the host benchmark and its processes. */
import type { PeerOptions } from 'quorate'

export type Request =
  /** Imports the package, starts a peer and runs one job under a lock. */
  | { readonly type: 'start'; readonly options: PeerOptions }
  /** Makes a bare process send heartbeats to the others. */
  | { readonly type: 'lead'; readonly ports: readonly number[]; readonly heartbeatMs: number }
  | { readonly type: 'idle'; readonly forMs: number }
  | { readonly type: 'await'; readonly isInJob: boolean }

export type Message =
  | { readonly type: 'listening'; readonly port: number }
  /** Processor times. `readyMs` includes `importMs`. */
  | { readonly type: 'started'; readonly importMs: number; readonly readyMs: number }
  | ({ readonly type: 'idled' } & IdleUse)
  /** The processor time of one `await`. */
  | { readonly type: 'awaited'; readonly ns: number }

export interface IdleUse {
  /** Processor time, in percent of one core. */
  readonly percent: number
  readonly wakeUpsPerSecond: number
}
