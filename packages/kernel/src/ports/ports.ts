import type { Address, Boot, PeerId } from '../ids.ts'
import type { Random } from '../random.ts'
import type { Clock } from './clock.ts'
import type { Gossip } from './gossip.ts'
import type { Lan } from './lan.ts'
import type { Lifelines } from './lifelines.ts'
import type { Datagrams, NetworkInput, Prober, Streams } from './network.ts'
import type { RejoinPorts } from './rejoin.ts'
import type { ReplicaList } from './replica-list.ts'
import type { Storage, Stored } from './storage.ts'

/** A value known only to the peers of a cluster: at least 16 bytes that cannot be guessed. */
export type Secret = string | Uint8Array

/** One secret, or two during a rotation: the one to encrypt with, and another to accept. */
export type Secrets = Secret | readonly [seals: Secret, accepted: Secret]

/** A peer's access to everything outside the protocols. The simulator also implements this. */
export interface Ports extends RejoinPorts {
  readonly id: PeerId
  readonly boot: Boot
  /** Where others reach this peer, by datagram and by stream. The input `moved` reports a change. */
  readonly address: Address
  /** A forwarder answers at `address`, so a refused connection proves nothing. @default false */
  readonly isForwarded?: boolean
  /** Whether the peer listens with `host: 'lan'`, so that its address may change. @default false */
  readonly isOnLan?: boolean
  /** Only with `isOnLan`. Without it, the peer searches no other network. */
  readonly lan?: Lan | undefined
  readonly clock: Clock
  readonly random: Random
  readonly datagrams: Datagrams
  readonly streams: Streams
  /** Undefined where a stalled process looks the same as none, as over QUIC. */
  readonly prober?: Prober | undefined
  /** @internal Absent with `crashEvidence: 'off'`. */
  readonly lifelines?: Lifelines | undefined
  /** Whether peers that no list names can find this one, by multicast or its fixed port. @default false */
  readonly mayBeFound?: boolean
  /** Needed for `bootstrap: 'auto'`. With `expect`, most of it must answer before a cluster starts. */
  readonly list?: ReplicaList | undefined
  /** Adds this peer to the `joiners` of its host's list. Only a sandbox makes that take a moment. */
  readonly registerJoiner?: (() => void) | undefined
  /** Undefined when pubsub is disabled. */
  readonly gossip?: Gossip | undefined
  readonly storage: Storage
  /** What storage held at start; undefined for a new peer. */
  readonly stored: Stored | undefined
  /** What was sent, received and dropped since start, as plain numbers: for `inspect()`. */
  readonly counters?: object
  /** Replaces the secrets; throws if they are invalid. Undefined if nothing is encrypted. */
  readonly rotateSecret?: (secrets: Secrets) => void
  /**
   * Starts delivering network inputs to `handle`, and starts discovery. `isKnown` says whether a live
   * member has an address, which then needs no authentication probe.
   */
  open: (handle: (input: NetworkInput) => void, isKnown?: (address: Address) => boolean) => void
  /** Announces the shutdown to discovery, closes every socket and stops delivering inputs. */
  close: () => Promise<void>
}
