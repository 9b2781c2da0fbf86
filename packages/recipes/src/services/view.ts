/** The interface to where instances are listed: replicated keys or gossiped metadata. */
import type { AbortOptions, Json } from '@quorate/peer'
import type { LoggingPeer } from '../warning.ts'

/** One announced instance of a service. */
export interface Instance<T = Json> {
  /** Unique among the listed instances. Each announcement gets a new id. */
  readonly id: string
  readonly peer: { readonly id: string; readonly name: string }
  /** The announced data after a JSON round trip. Frozen. */
  readonly data: T
}

/** A handle to a listed instance. */
export interface Listing {
  /** Aborts when the instance is no longer listed, for any reason. */
  readonly signal: AbortSignal
  /** Whether the instance is listed now, even if the signal has had no chance to abort. */
  readonly isHeld: boolean
  /** Resolves when the instance is unlisted. */
  readonly release: () => Promise<void>
}

export interface View {
  /** The service's name. */
  readonly name: string
  /** The peer whose logger gets the service's warnings. */
  readonly peer?: LoggingPeer
  /** Lists an instance. If `signal` aborts, rejects with its reason and lists nothing. */
  readonly list: (data: Json, signal: AbortSignal) => Promise<Listing>
  /** Resolves when `instances` is as recent as this view can be. */
  readonly sync: (options: AbortOptions) => Promise<void>
  /** Returns the instances in a stable order. */
  readonly instances: () => Instance[]
  /** Returns one of `instances` without reading the others, or undefined if it is not listed. */
  readonly instance: (id: string) => Instance | undefined
  /** Changes whenever an instance is listed or unlisted. Set if the view can tell that cheaply. */
  readonly version?: () => string
  /** Yields `instances` at the start, and whenever they may have changed. The lists may share objects. */
  readonly changes: (options: AbortOptions) => AsyncGenerator<readonly Instance[], void, undefined>
  /** Resolves when the peer has stopped; rejects with the reason of `signal`. */
  readonly ended: (signal: AbortSignal) => Promise<void>
}
