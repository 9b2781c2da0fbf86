/** The dashboard's options and their validation. */

import type { Member, Peer } from '@quorate/peer'
import { checkPeer, requireFields, requireRule } from '@quorate/peer/internal'

export interface DashboardOptions {
  /**
   * An unguessable string of at least 16 characters (`openssl rand -hex 16`). The page asks
   * for the token before it shows anything.
   */
  readonly token: string
  /** Turns off all actions, so that the token only reads. @default false */
  readonly readOnly?: boolean | undefined
  /**
   * More host names under which browsers may reach the dashboard.
   * @default only IP addresses, `localhost` and this machine's name
   */
  readonly allowedHosts?: readonly string[] | undefined
  /** The application's own buttons for the cluster. */
  readonly actions?: readonly ClusterAction[] | undefined
  /** The application's own buttons for each peer. */
  readonly peerActions?: readonly PeerAction[] | undefined
}

export interface ClusterAction {
  readonly label: string
  /** The page shows the message of an error that this throws. */
  readonly run: () => unknown
}

export interface PeerAction {
  readonly label: string
  /** Whether this member gets the button. @default every member */
  readonly isOffered?: ((member: Member) => boolean) | undefined
  /** The page shows the message of an error that this throws. */
  readonly run: (member: Member) => unknown
}

export const dashboardFields = ['token', 'readOnly', 'allowedHosts', 'actions', 'peerActions']

export function checkDashboard(peer: Peer, options: DashboardOptions): void {
  checkPeer(peer)
  requireFields(undefined, options, dashboardFields)
  const { token, readOnly = false, allowedHosts = [], actions = [], peerActions = [] } = options
  // The token travels in a header, which cannot carry other characters.
  const isToken = typeof token === 'string' && /^[!-~]{16,}$/.test(token)
  const tokenRule = 'at least 16 ASCII characters without spaces (openssl rand -hex 16)'
  requireRule('token', token && '(not shown)', isToken, tokenRule)
  requireRule('readOnly', readOnly, typeof readOnly === 'boolean', 'true or false')

  const isHost = (host: unknown) => typeof host === 'string' && /^[\w.-]+$/.test(host)
  const areHosts = Array.isArray(allowedHosts) && allowedHosts.every(isHost)
  requireRule('allowedHosts', allowedHosts, areHosts, 'a list of host names without scheme or port')

  for (const [name, list] of Object.entries({ actions, peerActions })) {
    requireRule(name, list, areActions(list), 'a list of { label, run } with distinct labels')
  }
}

function areActions(list: readonly (ClusterAction | PeerAction)[]): boolean {
  return (
    Array.isArray(list) &&
    list.every((one) => typeof one?.label === 'string' && typeof one.run === 'function') &&
    new Set(list.map(({ label }) => label)).size === list.length
  )
}
