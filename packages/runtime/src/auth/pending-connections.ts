/**
 * Limits inbound connections that are not authenticated yet. Each takes a slot for a limited time,
 * and the slots are limited in total and per host. This bounds the work that unauthenticated peers
 * can cause. A failed handshake keeps its slot until the timeout; a successful one frees it at
 * once. A slow handshake gets more time, but only until a new connection needs its slot.
 *
 * An outbound connection needs no slot, but any host can announce an address. The same byte limit
 * therefore applies until the other side is authenticated.
 *
 * A host that has authenticated before has its own slots. Existing peers can thus reconnect, for
 * example after a secret rotation, however many connections from other hosts are pending. All other
 * addresses of one IPv6 network count as one host, because the owner of one can use them all.
 */

import type { Connection, Libp2p, MultiaddrConnection } from '@libp2p/interface'
import type { Counters } from '../counters.ts'
import { onProgress } from '../libp2p/connection-progress.ts'
import { HandshakeTimer } from '../libp2p/handshake-timer.ts'
import { filterReads } from '../libp2p/patches/filter-reads.ts'
import { socketOf } from '../libp2p/patches/tcp-socket.ts'
import { limitAnswers } from '../libp2p/patches/yamux-bounds.ts'
import { HandshakeTurns } from './handshake-turns.ts'

/** The time for which a connection is sure of its slot. A healthy peer needs less. */
const slotMs = 1_000

/**
 * Authentication takes 600 bytes. Bytes read before it cost libp2p far more than they cost the
 * sender, and all pending connections can send at once. A few kilobytes from each are enough to
 * keep a leader from renewing its lease.
 */
const maxBytes = 1_024

const maxSharedSlots = 128
const maxSlotsPerHost = 32

/** Beyond this limit, the host that authenticated least recently loses its own slots. */
const maxKnownHosts = 256

interface Slot {
  /** A host, or an IPv6 network. */
  readonly from: string
  /** Whether the slot is from the pool that all unknown hosts share. */
  readonly isShared: boolean
  readonly timer: HandshakeTimer
  /** The connection as it was accepted. */
  readonly raw: MultiaddrConnection
  /** The connection once libp2p's handshake is complete. */
  connection: Connection | undefined
}

/**
 * An object shared by a connection and its socket. Addresses are not unique, so cannot be the key.
 */
type Key = Connection['timeline']

export class PendingConnections {
  readonly #counters: Counters
  readonly #slots = new Map<Key, Slot>()
  readonly #taken = new Map<string, number>()
  /** Hosts that have authenticated, the most recent last. */
  readonly #known = new Set<string>()
  #shared = 0
  /** Connections on which both sides are authenticated. */
  readonly #admitted = new WeakSet<Key>()
  readonly #turns = new HandshakeTurns()
  #isClosed = false

  constructor(counters: Counters) {
    this.#counters = counters
  }

  /**
   * Takes a slot for an inbound connection before any byte is read. Returns false if none is free.
   */
  enter(connection: MultiaddrConnection): boolean {
    const key = connection.timeline
    const socket = socketOf(connection)
    const host = hostOf(connection)
    const isShared = !this.#known.has(host)
    const from = isShared ? networkOf(host) : host
    if (this.#isClosed || !this.#makeRoom(from, isShared)) {
      this.#counters.inboundTurnedAway++
      return false
    }
    const timer = new HandshakeTimer(slotMs, () => this.#onTimeout(key))
    const slot: Slot = { from, isShared, timer, raw: connection, connection: undefined }
    this.#slots.set(key, slot)
    this.#taken.set(from, (this.#taken.get(from) ?? 0) + 1)
    if (isShared) this.#shared++
    this.#bound(connection, () => this.#counters.inboundTurnedAway++)
    // The last filter runs first, so a read that must wait for its turn counts as progress.
    onProgress(connection, timer.onProgress)
    // Applies until libp2p's handshake is complete. The muxer enforces the limit after that.
    limitAnswers(connection, () => slot.connection === undefined && !this.#admitted.has(key))
    connection.addEventListener('close', () => {
      // A port check that sends nothing costs nothing, so free its slot at once.
      if (socket?.bytesRead === 0) this.#leave(key)
    })
    return true
  }

  /** Whether a slot is free. If none is, ends the oldest slow handshake that holds one. */
  #makeRoom(from: string, isShared: boolean): boolean {
    const isHostFull = (this.#taken.get(from) ?? 0) >= maxSlotsPerHost
    const isPoolFull = isShared && this.#shared >= maxSharedSlots
    if (!isHostFull && !isPoolFull) return true
    for (const [key, slot] of this.#slots) {
      // The slots are in the order of their age, so no later one is extended either.
      if (!slot.timer.isExtended) break
      if ((isHostFull && slot.from !== from) || (isPoolFull && !slot.isShared)) continue
      this.#onTimeout(key)
      return true
    }
    return false
  }

  /** Applies the byte limit to an outbound connection before any byte is read. */
  dialled(connection: MultiaddrConnection): void {
    this.#bound(connection, () => {})
  }

  /** Marks an outbound connection as mutually authenticated. */
  admittedBy({ timeline }: Connection): void {
    this.#admitted.add(timeline)
  }

  /**
   * Aborts a connection that sends too much before authentication, without parsing the excess. Over
   * TCP, its reads also take turns with those of other handshakes.
   */
  #bound(connection: MultiaddrConnection, onExcess: () => void): void {
    let bytes = 0
    filterReads(connection, (length) => {
      bytes += length
      if (bytes <= maxBytes || this.#admitted.has(connection.timeline)) return true
      onExcess()
      connection.abort(new Error('too many bytes were sent before authentication'))
      return false
    })
    const socket = socketOf(connection)
    if (socket === undefined) return
    const hasTurn = this.#turns.open(socket)
    filterReads(connection, (_, chunk) => this.#admitted.has(connection.timeline) || hasTurn(chunk))
  }

  /** Tracks a node's upgraded connections, so that they can be aborted on timeout. */
  watch(libp2p: Libp2p): void {
    libp2p.addEventListener('connection:open', ({ detail }) => {
      if (detail.direction === 'inbound') this.#identified(detail)
    })
  }

  /** Whether the connection is waiting for authentication. */
  isWaiting(connection: Connection): boolean {
    return connection.direction === 'inbound' && this.#slots.has(connection.timeline)
  }

  admitted(connection: Connection): void {
    const host = hostOf(connection)
    this.#admitted.add(connection.timeline)
    this.#leave(connection.timeline)
    this.#known.delete(host)
    this.#known.add(host)
    if (this.#known.size <= maxKnownHosts) return
    const [oldest = ''] = this.#known
    this.#known.delete(oldest)
  }

  close(): void {
    this.#isClosed = true
    for (const key of [...this.#slots.keys()]) this.#leave(key)
  }

  #identified(connection: Connection): void {
    const slot = this.#slots.get(connection.timeline)
    if (slot !== undefined) slot.connection = connection
    // An early stream may have been authenticated already.
    else if (!this.#admitted.has(connection.timeline))
      connection.abort(new Error('authentication timed out'))
  }

  #onTimeout(key: Key): void {
    const slot = this.#slots.get(key)
    const connection = slot?.connection ?? slot?.raw
    this.#leave(key)
    if (connection?.status !== 'open') return
    if (slot?.connection !== undefined) this.#counters.inboundIdle++
    connection.abort(new Error('authentication timed out'))
  }

  #leave(key: Key): void {
    const slot = this.#slots.get(key)
    if (slot === undefined) return
    slot.timer.cancel()
    this.#slots.delete(key)
    if (slot.isShared) this.#shared--
    const left = (this.#taken.get(slot.from) ?? 0) - 1
    if (left > 0) this.#taken.set(slot.from, left)
    else this.#taken.delete(slot.from)
  }
}

/** `/ip4/10.0.0.5/tcp/7400/p2p/…` */
function hostOf({ remoteAddr }: Pick<Connection, 'remoteAddr'>): string {
  const [, , host = ''] = remoteAddr.toString().split('/')
  return host
}

/** Returns the first 64 bits of an IPv6 address. IPv4 and IPv4-mapped addresses are unchanged. */
function networkOf(host: string): string {
  if (!host.includes(':') || host.startsWith('::ffff:')) return host
  const [start = [], end = []] = host.split('::').map((part) => part.split(':').filter(Boolean))
  const zeros = Array.from({ length: 8 - start.length - end.length }, () => '0')
  return [...start, ...zeros, ...end].slice(0, 4).join(':')
}
