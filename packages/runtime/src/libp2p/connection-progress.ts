import type { MultiaddrConnection } from '@libp2p/interface'
import { filterReads } from './patches/filter-reads.ts'
import { socketOf } from './patches/tcp-socket.ts'

/**
 * Calls `listener` whenever the other side of a new connection has sent something. QUIC does not
 * show its reads. It reports a connection only after its own handshake, which counts once.
 */
export function onProgress(connection: MultiaddrConnection, listener: () => void): void {
  if (socketOf(connection) === undefined) return listener()
  filterReads(connection, () => {
    listener()
    return true
  })
}
