/**
 * The transport for a peer's streams: TCP, or optionally QUIC. Both verify the remote identity
 * before any frame is sent. They differ in how the end of a process appears to other peers.
 */
import type { TransportName } from '@quorate/kernel'
import type { Libp2pOptions } from 'libp2p'

export interface Transport {
  readonly name: TransportName
  /** The IP protocol of its port. */
  readonly protocol: 'UDP' | 'TCP'
  /**
   * Added to the datagram port to get the stream port. Every peer uses the same offset, so one
   * address locates both.
   */
  readonly portOffset: 0 | 1
  /** Returns the libp2p options for this transport and IP family. */
  readonly libp2p: (
    family: 4 | 6,
  ) => Pick<Libp2pOptions, 'transports' | 'connectionEncrypters' | 'streamMuxers'>
  /**
   * Returns an address such as `/ip4/127.0.0.1/tcp/7000`, with `/p2p/<id>` to require that peer.
   */
  readonly multiaddr: (host: string, port: number, id?: string) => string
  /**
   * Whether the kernel signals the end of a process with a FIN or RST, and by refusing connections.
   */
  readonly showsCrash: boolean
  /** Whether the end of a connection drops what the other side has not read yet. */
  readonly closeDiscards: boolean
  /** A problem of the installed library that does not keep it from running. */
  readonly warning?: Error | undefined
}

/** Per side and connection: one stream for frames, one for pubsub, and their replacements. */
export const maxConnectionStreams = 8

/** Maximum bytes in flight on one stream before the receiver's event loop reads them. */
export const streamWindowBytes = 2 ** 20

const highestPort = 65_535

/** Returns the stream address for a datagram address, or undefined if its port is out of range. */
export function streamsAt(
  { multiaddr, portOffset }: Pick<Transport, 'multiaddr' | 'portOffset'>,
  { host, port }: { readonly host: string; readonly port: number },
  id?: string,
): string | undefined {
  const streamPort = port + portOffset
  return streamPort > highestPort ? undefined : multiaddr(host, streamPort, id)
}

/** `/ip4/127.0.0.1` or `/ip6/::1` */
export function hostMultiaddr(host: string): string {
  return `/${host.includes(':') ? 'ip6' : 'ip4'}/${host}`
}

/** `/p2p/<id>`, or nothing. */
export function idMultiaddr(id: string | undefined): string {
  return id === undefined ? '' : `/p2p/${id}`
}
