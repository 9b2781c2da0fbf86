/** Opens a port on which ZooKeeper's clients use a peer's keys. */

import type { Peer } from '@quorate/peer'
import {
  checkPeer,
  detached,
  internalsOf,
  type PeerInternals,
  type ServerOptions,
} from '@quorate/peer/internal'
import { loadZooKeeperOptions, type ZooKeeperOptions } from './options.ts'

export interface ZooKeeperGateway extends AsyncDisposable {
  /** Where clients connect, `host:port`. */
  readonly address: string
  /** Drops all connections. Their sessions stay, and can move to another peer's gateway. */
  close: () => Promise<void>
}

/**
 * Serves ZooKeeper's client protocol on the keys of this peer's cluster. Resolves when the port is
 * open; clients are served while the peer has a session. The gateway closes when the peer stops.
 *
 * @throws QuorateError ERR_QUORATE_OPTION, ERR_QUORATE_ADDRESS_IN_USE,
 * ERR_QUORATE_ADDRESS_UNAVAILABLE, ERR_QUORATE_STOPPED
 */
export async function serveZooKeeper(
  peer: Peer,
  options: ZooKeeperOptions = {},
): Promise<ZooKeeperGateway> {
  checkPeer(peer)
  return await openGateway(peer, await loadZooKeeperOptions(options))
}

/** For callers that have checked the options before they created the peer. */
export async function openGateway(peer: Peer, options: ServerOptions): Promise<ZooKeeperGateway> {
  const internals = internalsOf(peer) as PeerInternals
  const { address, close } = await detached(() => internals.openGateway(options))
  return { address, close, [Symbol.asyncDispose]: close }
}
