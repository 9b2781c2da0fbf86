import type { Peer } from '@quorate/peer'

/** Whether the peer is stopping or has stopped. Nothing else closes its session. */
export function isClosed(peer: Peer): boolean {
  return peer.state.session.status === 'closed'
}
