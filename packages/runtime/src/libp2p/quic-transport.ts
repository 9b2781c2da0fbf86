/**
 * libp2p's QUIC transport (RFC 9000), with TLS 1.3 for identities and native streams. It is loaded
 * only when selected, because `@chainsafe/libp2p-quic` is an optional dependency with a binary for
 * each platform.
 *
 * A killed process causes no close and no refusal over QUIC; the connection just goes silent. The
 * end of a link is therefore never evidence of a crash.
 */
import type { quic } from '@chainsafe/libp2p-quic'
import { QuorateError } from '@quorate/kernel'
import { requireFreeDescriptors } from '../free-descriptors.ts'
import { besideExecutable } from '../single-executable.ts'
import { withOurStreams, withParallelHandshakes } from './patches/quic.ts'
import { installQuic, outdatedQuic, packageName } from './quic-release.ts'
import {
  hostMultiaddr,
  idMultiaddr,
  maxConnectionStreams,
  streamWindowBytes,
  type Transport,
} from './transport.ts'

type Library = { readonly quic: typeof quic; readonly defaultOptions: object }

/**
 * A link that is silent for this long is closed. It exceeds any stall that a session survives on a
 * LAN. The binary keeps answering while the event loop is blocked; a stopped process does not.
 */
export const idleTimeoutMs = 5_000

/** One of the five keep-alives within the idle timeout must arrive. */
const keepAliveMs = 1_000

/** Maximum unread bytes across all streams of a connection. */
const connectionWindowBytes = 2 * streamWindowBytes

/** Holds what arrives during a stall, like the datagram socket's buffer. */
const socketBufferBytes = 4 * 2 ** 20

/** More than the binary opens when it is loaded. */
const minFreeDescriptors = 16

/**
 * Loads the library.
 *
 * @throws QuorateError ERR_QUORATE_TRANSPORT_UNAVAILABLE if it is not installed, has no binary for
 * this platform, or no file descriptor is free.
 */
export async function quicTransport(
  load: () => Promise<Library> = loadLibrary,
): Promise<Transport> {
  const library = await load().catch((cause: NodeJS.ErrnoException) => {
    const isFull = cause.code === 'EMFILE'
    const how = isFull ? 'this process has too many open files (EMFILE)' : installQuic
    const text = `transport 'quic' needs the package ${packageName} with its binary for this platform: ${how}`
    const data = { transport: 'quic', package: packageName }
    throw new QuorateError('ERR_QUORATE_TRANSPORT_UNAVAILABLE', text, data, { cause })
  })
  return {
    name: 'quic',
    protocol: 'UDP',
    portOffset: 1,
    libp2p: (family) => ({
      transports: [withParallelHandshakes(withOurStreams(library.quic(optionsFor(family))))],
    }),
    multiaddr: (host, port, id) => `${hostMultiaddr(host)}/udp/${port}/quic-v1${idMultiaddr(id)}`,
    showsCrash: false,
    closeDiscards: true,
    warning: outdatedQuic(library.defaultOptions),
  }
}

/** Checks for free file descriptors first, because the binary ends the process if it finds none. */
async function loadLibrary(): Promise<Library> {
  await requireFreeDescriptors(minFreeDescriptors)
  // The manifest has no entry point for `require`.
  const entry = `./node_modules/${packageName}/dist/src/index.js`
  return await import('@chainsafe/libp2p-quic').catch(besideExecutable<Library>(entry))
}

function optionsFor(family: 4 | 6): Parameters<typeof quic>[0] {
  return {
    // Dial only from the IP family that the peer listens on, like all its other sockets.
    ipv4: family === 4,
    ipv6: family === 6,
    maxIdleTimeout: idleTimeoutMs,
    keepAliveInterval: keepAliveMs,
    maxConcurrentStreamLimit: maxConnectionStreams,
    maxStreamData: streamWindowBytes,
    maxConnectionData: connectionWindowBytes,
    receiveBufferSize: socketBufferBytes,
    sendBufferSize: socketBufferBytes,
  }
}
