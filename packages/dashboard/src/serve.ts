/** Serves the dashboard on a port of its own. */
import { randomBytes } from 'node:crypto'
import { once } from 'node:events'
import { createServer } from 'node:http'
import { type AddressInfo, isIP, isIPv6 } from 'node:net'
import { optionError } from '@quorate/kernel'
import type { Peer } from '@quorate/peer'
import { isWhole, parsers, requireFields, requireRule } from '@quorate/peer/internal'
import { createDashboard } from './handler.ts'
import { checkDashboard, type DashboardOptions, dashboardFields } from './options.ts'

export interface ServeDashboardOptions extends Omit<DashboardOptions, 'token'> {
  /** As for `createDashboard`. @default a random one that only reads, and is part of the `url` */
  readonly token?: string | undefined
  /** 0 picks a free port. @default 0 */
  readonly port?: number | undefined
  /** The address to listen on. Any other than loopback requires `token`. @default '127.0.0.1' */
  readonly host?: string | undefined
}

export interface DashboardServer extends AsyncDisposable {
  /** The page's address. It ends in `#token=…`, which signs in, unless you passed your own `token`. */
  readonly url: string
  /** Closes the port and all connections. The peer keeps running. */
  close: () => Promise<void>
  /** @internal Serves from another peer. Requests wait for it. */
  follow: (next: Promise<Peer>) => Promise<Peer>
}

/** Leaves file descriptors for the peer, however many connections a client opens. */
const maxConnections = 256

/**
 * Starts an HTTP server for the dashboard. It keeps the process alive until it is closed.
 *
 * @throws QuorateError ERR_QUORATE_OPTION, also if the port is in use
 */
export async function serveDashboard(
  peer: Peer,
  options: ServeDashboardOptions = {},
): Promise<DashboardServer> {
  requireFields(undefined, options, ['port', 'host', ...dashboardFields])
  const { port = 0, host = '127.0.0.1', token, ...rest } = options
  const generated = { token: randomBytes(16).toString('hex'), readOnly: rest.readOnly ?? true }
  const settings = { ...rest, ...(token === undefined ? generated : { token }) }
  checkDashboard(peer, settings)
  for (const name of ['allowedHosts', 'actions', 'peerActions'] as const)
    requireRule('token', token, token !== undefined || !rest[name]?.length, `set when ${name} is`)
  requireRule(
    'token',
    token,
    token !== undefined || generated.readOnly,
    'set when readOnly is false',
  )
  requireRule('port', port, isWhole(port, 0, 65_535), 'a whole number from 0 to 65535')
  requireRule('host', host, typeof host === 'string' && host !== '', 'an address of this machine')
  const isLocal = parsers.isLoopbackHost(host)
  requireRule('host', host, isLocal || token !== undefined, 'loopback unless token is set')

  const names = isLocal || isIP(host) !== 0 ? [] : [host]
  const allowedHosts = [...(rest.allowedHosts ?? []), ...names]
  const dashboard = createDashboard(peer, { ...settings, allowedHosts })
  const server = createServer({ requestTimeout: 30_000 }, (request, response) => {
    if (/^\/(\?|$)/.test(request.url ?? '')) dashboard(request, response)
    else response.writeHead(404, { 'content-type': 'text/plain' }).end('The dashboard is at /\n')
  })
  server.maxConnections = maxConnections
  try {
    await once(server.listen(port, host), 'listening')
  } catch (error) {
    dashboard.close()
    const { code } = error as NodeJS.ErrnoException
    throw code === 'EADDRINUSE' || code === 'EACCES'
      ? optionError('port', port, `a free port that this user may open (${code})`)
      : optionError('host', host, `an address of this machine (${code})`)
  }
  // A failed accept, for example for lack of file descriptors, must not end the process.
  server.on('error', () => {})

  const close = async () => {
    dashboard.close()
    const closed = new Promise((resolve) => server.close(resolve))
    server.closeAllConnections()
    await closed
  }
  const signIn = token === undefined ? `#token=${generated.token}` : ''
  return {
    url: urlOf(server.address() as AddressInfo) + signIn,
    close,
    follow: dashboard.follow,
    [Symbol.asyncDispose]: close,
  }
}

function urlOf({ address, port }: AddressInfo): string {
  // A browser cannot open a wildcard address.
  const host = { '0.0.0.0': '127.0.0.1', '::': '::1' }[address] ?? address
  return `http://${isIPv6(host) ? `[${host}]` : host}:${port}/`
}
