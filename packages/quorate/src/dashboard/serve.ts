import type { Peer } from '../peer.ts'

export interface ServeDashboardOptions {
  /** 0 picks a free port. @default 0 */
  readonly port?: number | undefined
  /** Any address other than loopback requires `token`. @default '127.0.0.1' */
  readonly host?: string | undefined
  /** At least 16 characters. Every read and action then needs it. @default read-only */
  readonly token?: string | undefined
}

export interface DashboardServer extends AsyncDisposable {
  /** The page's address, without the token. */
  readonly url: string
  close: () => Promise<void>
}

export async function serveDashboard(
  _peer: Peer,
  _options: ServeDashboardOptions = {},
): Promise<DashboardServer> {
  throw new Error('the dashboard has no server yet')
}
