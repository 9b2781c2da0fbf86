/** What the gateway is given, and what it asks its host to do. */
import type { Limits, ReplicatedState, StateEffect, StateInput } from '@quorate/replicated-state'

export type ConnectionId = number

/** The peer as the gateway sees it. The gateway reads the values again for every use. */
export interface PeerView {
  readonly cluster: {
    readonly state: Pick<ReplicatedState, 'replica' | 'committedVoters'> & {
      readonly leading: { lagOf: (peer: string) => number | undefined } | undefined
    }
    readonly limits: Limits
    readonly election: { readonly role: string; readonly leader?: string | undefined }
    readonly membership: { get: (peer: string) => { readonly status: string } | undefined }
    readonly settings: {
      readonly timing: { readonly driftBound: number }
      /** Only for measuring suspensions, where a lower bound is the safer one. */
      readonly minDriftBound: number
    }
  }
  /** Whether the peer's own session is certainly valid. */
  readonly isSessionHeld: boolean
}

export interface Crypto {
  readonly randomBytes: (count: number) => Uint8Array
  /** Returns the hash in base64. */
  readonly hash: (algorithm: 'sha1' | 'sha256', bytes: Uint8Array) => string
  readonly md5: (bytes: Uint8Array) => Uint8Array
  /** Compares in a time that does not depend on where the texts differ. */
  readonly isEqual: (one: string, other: string) => boolean
}

export interface SaslUser {
  readonly name: string
  /** The MD5 of `name:realm:password`, in each text encoding that clients use. */
  readonly secrets: readonly Uint8Array[]
}

/** What the host knows about a client before it has sent a request. */
export interface Origin {
  /** The client's address without a port. */
  readonly ip: string
  readonly port?: number | undefined
  /** Whether the client needs no credential. @default true if there are no `digests` and no `users` */
  readonly isTrusted?: boolean
  /** The subject of the client's certificate, which the host has verified. */
  readonly subject?: string | undefined
}

export interface GatewaySettings {
  /** The ids of the scheme `digest` that let a client in. */
  readonly digests: readonly string[]
  /** The users that may enter by SASL. @default none */
  readonly users?: readonly SaslUser[]
  /** The identities that pass every ACL, as `scheme:id`. @default none */
  readonly superUsers?: readonly string[]
  /** The paths at and below which clients may work. @default the whole tree */
  readonly subtrees?: readonly string[]
  readonly minSessionTimeoutMs: number
  readonly maxSessionTimeoutMs: number
  readonly maxConnections: number
}

/** What only the host can measure, for the four-letter words. It omits what it cannot. */
export interface ServerFigures {
  /** Where the gateway listens. */
  readonly host?: string | undefined
  readonly port?: number | undefined
  readonly uptimeMs?: number | undefined
  /** The file descriptors of the whole process. */
  readonly openFiles?: number | undefined
  readonly maxFiles?: number | undefined
}

export interface GatewayOptions extends GatewaySettings {
  readonly figures?: () => ServerFigures
  /** @default `defaultWorkPerTurn` */
  readonly workPerTurn?: number
  readonly peer: PeerView
  readonly crypto: Crypto
  /** Whether too many voters have full disks for a write to commit. @default never */
  readonly lacksDiskSpace?: () => boolean
  /** The wall clock, for the times in a Stat. */
  readonly wall: () => number
  /** Returns an id for a command that no other user of the peer has. */
  readonly nextId: () => number
}

export type PeerCommand = Extract<
  StateInput,
  { type: 'operate' | 'withdraw' | 'read' | 'withdraw-read' | 'renew-leases' }
>

export type PeerNotice =
  | Extract<StateEffect, { type: 'result' | 'readable' | 'read-refused' | 'leases-renewed' }>
  | Extract<StateEffect, { type: 'applied' | 'installed' | 'abandoned' | 'lease' }>

export type SocketInput =
  | ({ readonly type: 'connected'; readonly connection: ConnectionId } & Origin)
  /** The gateway keeps views of the bytes, so they must not change. */
  | { readonly type: 'received'; readonly connection: ConnectionId; readonly bytes: Uint8Array }
  /** The operating system has taken this many bytes of earlier `write` effects. */
  | { readonly type: 'written'; readonly connection: ConnectionId; readonly count: number }
  | { readonly type: 'disconnected'; readonly connection: ConnectionId }

export type GatewayInput =
  | SocketInput
  | PeerNotice
  | { readonly type: 'tick' }
  /** The answer to `wake`. The peer must have delivered all notices of its last step. */
  | { readonly type: 'flush' }
  | { readonly type: 'resumed'; readonly lostMs: number }

export type CloseReason =
  | 'finished'
  | 'malformed'
  | 'too-many-connections'
  | 'too-many-watches'
  | 'slow-client'
  | 'unauthenticated'
  | 'client-ahead'
  | 'no-quorum'
  | 'silent'
  | 'session-ended'
  | 'session-moved'
  | 'write-lost'
  | 'state-replaced'

/** Why a client is not served, for the operator. It never holds anything that the client sent. */
export type Refusal =
  | 'no-handshake'
  | 'no-password'
  | 'wrong-password'
  | 'authentication-failed'
  | 'wrong-session-password'
  | 'too-many-attempts'
  | 'too-many-connections'
  | 'too-many-sessions'
  | 'too-many-watches'
  | 'malformed'
  | 'not-ready'
  | 'malformed-request'
  | 'too-large'
  | 'too-many-credentials'
  | 'reply-too-large'
  | 'unread-events'
  | 'too-many-events'
  | 'store-full'
  | 'disk-full'

/** The limit that a request exceeds. `text` completes "it has …", and `kind` is one of a few names. */
export type Excess = { readonly kind: string; readonly text: string }

export type SocketEffect =
  | { readonly type: 'write'; readonly connection: ConnectionId; readonly bytes: Uint8Array }
  | { readonly type: 'pause'; readonly connection: ConnectionId; readonly isPaused: boolean }
  /** With the reason `finished`, the written bytes should still be delivered. */
  | { readonly type: 'close'; readonly connection: ConnectionId; readonly reason: CloseReason }
  | { readonly type: 'refused'; readonly ip: string; readonly refusal: Refusal; excess?: Excess }

export type GatewayEffect =
  | SocketEffect
  | { readonly type: 'command'; readonly command: PeerCommand }
  /** Asks for a `flush` at the end of this event-loop iteration. */
  | { readonly type: 'wake' }
