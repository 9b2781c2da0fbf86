/**
 * Decodes inbound frames and filters them by the sender's cluster and process run. Frames from
 * another cluster, or from a run that has ended, are ignored.
 */
import {
  type BootstrapMessage,
  decodeBootstrapMessage,
  decodeElectionMessage,
  type ElectionMessage,
} from '@quorate/election'
import { forgetOldest, type PeerId, unreachable } from '@quorate/kernel'
import { decode as decodeStateMessage, type StateMessage } from '@quorate/replicated-state'
import { decodeFrame, type Part } from '../wire/frame.ts'
import { AdminMessage } from '../wire/generated/admin.js'
import { Boot, Detour } from '../wire/generated/frame.js'
import { Packet } from '../wire/generated/messages.js'

export interface InboundState {
  readonly type: 'state'
  readonly message: StateMessage
  /** Whether the message came over pubsub instead of being sent to this peer. */
  readonly isGossip: boolean
}

export type Inbound =
  | { readonly type: 'bootstrap'; readonly message: BootstrapMessage }
  | { readonly type: 'election'; readonly message: ElectionMessage }
  | InboundState
  /** A membership message, which membership decodes itself. */
  | { readonly type: 'membership'; readonly bytes: Uint8Array }
  /** The sender belongs to the cluster with this bootstrap id, and this peer has no cluster yet. */
  | { readonly type: 'heard-founded'; readonly foundingId: string }
  /** The sender's earlier process run, with boot counter `former`, has ended. */
  | { readonly type: 'new-boot'; readonly former: number }
  /** The frame comes from a process run that has ended. */
  | { readonly type: 'earlier-boot' }
  /** The sender has seen this peer with boot counter `latest`. */
  | { readonly type: 'known-boot'; readonly latest: number }
  | { readonly type: 'admin'; readonly message: AdminMessage }
  | { readonly type: 'messages'; readonly packet: Packet }
  /** A relay message, from another peer or to be forwarded to one. */
  | { readonly type: 'relay'; readonly message: Detour }
  | { readonly type: 'mark'; readonly mark: string }

interface Sent {
  readonly from: PeerId
  readonly bytes: Uint8Array
}

/** Beyond this many peers, the oldest boot counters are forgotten. */
const maxBoots = 16_384

export class Inbox {
  /** Whether the messages of election and replication are dropped; see `OldImage`. */
  isMuted = false
  readonly #boots = new Map<PeerId, number>()
  readonly #admits: (peer: PeerId, bootCounter: number) => boolean

  /** `admits`: whether a higher boot counter may be recorded; see `KnownRuns`. @default always */
  constructor(admits: (peer: PeerId, bootCounter: number) => boolean = () => true) {
    this.#admits = admits
  }

  /** The highest boot counter in the peer's frames; 0 if none was received. */
  bootOf(peer: PeerId): number {
    return this.#boots.get(peer) ?? 0
  }

  read({ from, bytes }: Sent, clusterId: string | undefined): readonly Inbound[] {
    const frame = decodeFrame(bytes)
    if (frame === undefined) return [mark('frame-unreadable')]
    const known = this.bootOf(from)
    if (frame.bootCounter < known) {
      // Two peers that each consider the other outdated must not reply to each other forever.
      const isAnswer = frame.parts.every(({ kind }) => kind === 'boot')
      return isAnswer ? [] : [{ type: 'earlier-boot' }]
    }
    if (frame.bootCounter > known) {
      if (!this.#admits(from, frame.bootCounter)) return [mark('frame-of-unchecked-boot')]
      this.#note(from, frame.bootCounter)
    }
    const messages: Inbound[] = []
    if (known > 0 && frame.bootCounter > known) messages.push({ type: 'new-boot', former: known })
    if (frame.clusterId !== undefined && clusterId !== undefined && frame.clusterId !== clusterId) {
      messages.push(mark('frame-of-other-cluster'))
      // The reply to a recovery request comes from the cluster that the recovery has started.
      // An application's messages are for members, whichever cluster they belong to.
      for (const part of frame.parts) {
        if (part.kind === 'admin' || part.kind === 'messages') messages.push(readPart(part))
      }
      return messages
    }
    if (frame.clusterId !== undefined && clusterId === undefined) {
      messages.push({ type: 'heard-founded', foundingId: frame.clusterId })
    }
    // All other kinds are accepted from any peer, even before there is a cluster.
    const isShared = frame.clusterId !== undefined && frame.clusterId === clusterId && !this.isMuted
    for (const part of frame.parts) {
      const needsCluster = part.kind === 'state' || part.kind === 'election'
      messages.push(needsCluster && !isShared ? mark('frame-before-joining') : readPart(part))
    }
    return messages
  }

  /**
   * Reads a relayed frame. Nested relay messages are dropped: they could loop, and thousands of
   * nested frames would overflow the stack.
   */
  readRelayed(frame: Sent, clusterId: string | undefined): readonly Inbound[] {
    return this.read(frame, clusterId).filter(({ type }) => type !== 'relay')
  }

  /**
   * Reads a pubsub frame. It may be minutes old, so it proves nothing about process runs or
   * clusters. Only the appends that leaders publish are accepted.
   */
  readGossip({ from, bytes }: Sent, clusterId: string | undefined): readonly Inbound[] {
    const frame = decodeFrame(bytes)
    if (frame === undefined) return [mark('frame-unreadable')]
    if (frame.bootCounter < this.bootOf(from)) return [mark('frame-of-earlier-boot')]
    if (clusterId === undefined || frame.clusterId !== clusterId) return [mark('gossip-ignored')]
    return frame.parts.map(({ kind, message: bytes }) => {
      const message = kind === 'state' ? decodeStateMessage(bytes) : undefined
      return message?.type === 'append'
        ? { type: 'state', message, isGossip: true }
        : mark('gossip-ignored')
    })
  }

  /**
   * Reads the election or state message in a frame that came by datagram. Like a pubsub frame, it proves
   * nothing about process runs or clusters, so both must be those that a link has shown.
   */
  readCopy(
    { from, bytes }: Sent,
    clusterId: string | undefined,
  ): Extract<Inbound, { type: 'election' | 'state' | 'mark' }> {
    const frame = decodeFrame(bytes)
    const part = frame?.parts[0]
    if (frame === undefined || (part?.kind !== 'election' && part?.kind !== 'state')) {
      return mark('frame-unreadable')
    }
    const isKnownRun = frame.bootCounter === this.#boots.get(from)
    if (!isKnownRun || this.isMuted || clusterId === undefined || frame.clusterId !== clusterId) {
      return mark('heartbeat-copy-ignored')
    }
    const inbound = readPart(part)
    const isReadable = inbound.type === 'election' || inbound.type === 'state'
    return isReadable ? inbound : mark('message-unreadable')
  }

  #note(peer: PeerId, bootCounter: number): void {
    this.#boots.delete(peer)
    this.#boots.set(peer, bootCounter)
    forgetOldest(this.#boots, maxBoots)
  }
}

function readPart({ kind, message: bytes }: Part): Inbound {
  try {
    return decodePart(kind, bytes) ?? mark('message-unreadable')
  } catch {
    return mark('message-unreadable')
  }
}

/** The generated codecs throw on bad bytes, and the others return undefined. */
function decodePart(kind: Part['kind'], bytes: Uint8Array): Inbound | undefined {
  switch (kind) {
    case 'state': {
      const message = decodeStateMessage(bytes)
      return message && { type: kind, message, isGossip: false }
    }
    case 'election': {
      const message = decodeElectionMessage(bytes)
      return message && { type: kind, message }
    }
    case 'bootstrap': {
      const message = decodeBootstrapMessage(bytes)
      return message && { type: kind, message }
    }
    case 'admin': {
      const message = AdminMessage.decode(bytes)
      return Object.keys(message).length > 0 ? { type: kind, message } : undefined
    }
    case 'membership':
      return { type: kind, bytes }
    case 'messages':
      return { type: kind, packet: Packet.decode(bytes) }
    case 'relay':
      return { type: kind, message: Detour.decode(bytes) }
    case 'boot':
      return { type: 'known-boot', latest: Boot.decode(bytes).latest }
    default:
      return unreachable(kind)
  }
}

function mark(name: string): Extract<Inbound, { type: 'mark' }> {
  return { type: 'mark', mark: name }
}
