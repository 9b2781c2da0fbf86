/** The TCP transport, with Noise and yamux. */
import type { ListenOptions } from 'node:net'
import { noise } from '@libp2p/noise'
import { type TCPSocketOptions, tcp } from '@libp2p/tcp'
import { yamux } from '@libp2p/yamux'
import { withGuardedListenAddresses } from './patches/guarded-listen-addresses.ts'
import { withKeyObjects } from './patches/noise-key-objects.ts'
import { withBounds } from './patches/yamux-bounds.ts'
import {
  hostMultiaddr,
  idMultiaddr,
  maxConnectionStreams,
  streamWindowBytes,
  type Transport,
} from './transport.ts'

/** An idle link is healthy, so no layer may close it for inactivity. */
const noInactivityTimeout = 0

const maxInboundConnections = 4_096

/**
 * Without `exclusive`, the primary process listens on behalf of a `node:cluster` worker. A killed
 * worker's port would still accept connections, and no link could open while the primary is busy.
 */
const ownPort: Pick<ListenOptions, 'exclusive'> & TCPSocketOptions = { exclusive: true }

export const tcpTransport: Transport = {
  name: 'tcp',
  protocol: 'TCP',
  portOffset: 0,
  libp2p: () => ({
    transports: [
      withGuardedListenAddresses(
        tcp({
          maxConnections: maxInboundConnections,
          listenOpts: ownPort,
          inboundSocketInactivityTimeout: noInactivityTimeout,
          outboundSocketInactivityTimeout: noInactivityTimeout,
        }),
      ),
    ],
    connectionEncrypters: [withKeyObjects(noise())],
    streamMuxers: [
      withBounds(
        yamux({
          enableKeepAlive: false,
          maxInboundStreams: maxConnectionStreams,
          maxOutboundStreams: maxConnectionStreams,
          streamOptions: {
            initialStreamWindowSize: streamWindowBytes,
            maxStreamWindowSize: streamWindowBytes,
          },
        }),
      ),
    ],
  }),
  multiaddr: (host, port, id) => `${hostMultiaddr(host)}/tcp/${port}${idMultiaddr(id)}`,
  showsCrash: true,
  closeDiscards: false,
}
