/**
 * The host that a peer runs on: it offers views of the cluster state machine and accepts commands
 * for it. `PortsHost` runs the machine in this thread. `WorkerHost` runs it in a worker thread and
 * keeps copies of its state here.
 *
 * Invariant: every query about a lease or session checks the clocks at the time of the call, and
 * never reports it as held when the machine itself would not.
 */

import type { ClusterCommand, ClusterNotice } from '@quorate/cluster'
import type { Address, Clock, Instant, PeerId, Secrets } from '@quorate/kernel'
import type { OpenGateway, ServerOptions } from './gateway.ts'
import type { ClusterView } from './view.ts'

export interface PeerHost {
  readonly id: PeerId
  readonly name: string
  readonly address: Address
  readonly clock: Clock
  /** Whether stored data survives a restart. */
  readonly isDurable: boolean
  /** Whether this start has accepted a copied or restored directory. */
  readonly isAdopted?: boolean | undefined
  /** Counts of what was sent, received and dropped. */
  readonly counters: object
  readonly cluster: ClusterView
  /** Checks the clocks on every read, as do `leaseUntil` and `sessionUntil`. */
  readonly isLeader: boolean
  /** The end of the lease; undefined without one. */
  readonly leaseUntil: Instant | undefined
  /**
   * Until when the session with this number is certainly valid. Undefined if it ended or never
   * existed.
   */
  sessionUntil: (number: number) => Instant | undefined
  /** Starts taking part in the cluster. */
  start: () => void
  dispatch: (command: ClusterCommand) => void
  /** Whether so many requests are pending that another would be rejected. */
  isFull: (of: 'operations' | 'reads') => boolean
  /**
   * Resolves when notices and views reflect the immediate results of all commands dispatched so
   * far. Returns undefined if they already do.
   */
  answered: () => Promise<void> | undefined
  /** Serves ZooKeeper's clients from the thread that runs the machine, until the peer leaves. */
  openGateway: (options: ServerOptions, warn: (error: unknown) => void) => Promise<OpenGateway>
  /** @throws QuorateError ERR_QUORATE_OPTION; nothing has changed. */
  rotateSecret: (secret: Secrets) => void
  /**
   * Stops at once, without notifying other peers. No notice follows, and nothing is held any more.
   */
  stop: () => void
  /** Like `stop`, for a process that is exiting. It calls none of the application's code. */
  exit: () => void
  /** See `Host.announceExit`. It needs no further iteration of this thread's event loop. */
  announceExit: () => boolean
  /** Resolves when all resources are released. */
  close: () => Promise<void>
}

/** `lapsed` means that the session has ended but its notice is still queued behind others. */
export type HostNotice = ClusterNotice | { readonly type: 'lapsed' }

/** Creates the host for a peer. The host sends its notices to `notify`. */
export type HostFactory = (notify: (notice: HostNotice) => void) => PeerHost
