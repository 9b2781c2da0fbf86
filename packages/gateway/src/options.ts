/** The options of a ZooKeeper gateway, and their validation. */
import {
  isWhole,
  parsers,
  requireFields,
  requireRule,
  type ServerOptions,
} from '@quorate/peer/internal'
import { isNodePath, maxLeases, maxLeaseTimeoutMs } from '@quorate/replicated-state'
import {
  defaultMaxConnections,
  defaultMaxSessionTimeoutMs,
  defaultMinSessionTimeoutMs,
} from '@quorate/zookeeper'
import { isDigest } from './digests.ts'
import { parseSubnets } from './subnets.ts'
import { readTls, type ZooKeeperTlsOptions } from './tls.ts'
import { readUsers, superIdsOf } from './users.ts'

export interface ZooKeeperOptions {
  /**
   * `host:port`, or a port on loopback. Port 0 picks a free one. Any host but loopback needs `allow`,
   * `digests`, `usersFile` or `tls.caFile`. With any of those, only the clients that they name may
   * enter. @default '127.0.0.1:2181'
   */
  readonly listen?: string | number | undefined
  /** Addresses and subnets, such as `10.0.0.0/8`, whose clients enter without a credential. */
  readonly allow?: string | readonly string[] | undefined
  /** Ids made by `digestOf`. A client that authenticates as one of them may enter. */
  readonly digests?: readonly string[] | undefined
  /**
   * A file with lines of `name:password`, or a ZooKeeper server's JAAS file. These users may enter by
   * SASL DIGEST-MD5, or by the scheme `digest`.
   */
  readonly usersFile?: string | undefined
  /** Clients that pass every ACL: names from `usersFile`, ids made by `digestOf`, or `x509:SUBJECT`. */
  readonly superUsers?: readonly string[] | undefined
  /** Confines all clients to these paths and the nodes below them. @default the whole tree */
  readonly subtrees?: readonly string[] | undefined
  /** Serves TLS instead of plain TCP. */
  readonly tls?: ZooKeeperTlsOptions | undefined
  /** A client that asks for a shorter timeout gets this one. @default 4,000 */
  readonly minSessionTimeoutMs?: number | undefined
  /** A client that asks for a longer timeout gets this one. @default 40,000 */
  readonly maxSessionTimeoutMs?: number | undefined
  /** A further connection replaces one that still owes a password, or is closed. @default 1,000 */
  readonly maxConnections?: number | undefined
}

const fields = [
  'listen',
  'allow',
  'digests',
  'usersFile',
  'superUsers',
  'subtrees',
  'tls',
  'minSessionTimeoutMs',
  'maxSessionTimeoutMs',
  'maxConnections',
]

const listenRule =
  'on loopback unless allow, digests, usersFile or tls.caFile says which clients may enter (for quorate serve, --zookeeper-allow, --zookeeper-digests, --zookeeper-users-file or --zookeeper-ca-file)'

/** A third of the timeout must cover several renewals. */
const shortestTimeoutMs = 1_000

/** Validates the options, and reads their files. */
export async function loadZooKeeperOptions(options: ZooKeeperOptions): Promise<ServerOptions> {
  const resolved = resolveZooKeeperOptions(options)
  const users = options.usersFile === undefined ? [] : await readUsers(options.usersFile)
  const tls = options.tls === undefined ? undefined : await readTls(options.tls)
  return {
    ...resolved,
    digests: [...resolved.digests, ...users.map(({ digest }) => digest)],
    users,
    superUsers: superIdsOf(options.superUsers ?? [], users, tls?.ca !== undefined),
    tls,
  }
}

/** Validates the options that need no file. */
export function resolveZooKeeperOptions(options: ZooKeeperOptions): ServerOptions {
  requireFields(undefined, options, fields)
  const { listen = 2181, digests = [], maxConnections = defaultMaxConnections } = options
  const { host, port } = parseListen(listen)
  const areDigests = Array.isArray(digests) && digests.every(isDigest)
  const digestRule = 'a list of name:hash, with the SHA-1 of name:password in base64 (see digestOf)'
  // A mistaken value is likely to be a password.
  requireRule('digests', '(not shown)', areDigests, digestRule)
  const allow = parseSubnets(options.allow ?? [])
  const hasFile = options.usersFile !== undefined || options.tls?.caFile !== undefined
  const isGuarded = hasFile || digests.length + allow.length > 0
  requireRule('listen', listen, isGuarded || parsers.isLoopbackHost(host), listenRule)
  const isCount = isWhole(maxConnections, 1, maxLeases)
  requireRule('maxConnections', maxConnections, isCount, `a whole number from 1 to ${maxLeases}`)
  const access = { allow, digests: [...digests], subtrees: resolveSubtrees(options) }
  return { host, port, ...access, maxConnections, ...resolveTimeouts(options) }
}

function resolveSubtrees({ subtrees = ['/'] }: ZooKeeperOptions): string[] {
  const isList = Array.isArray(subtrees) && subtrees.length > 0
  requireRule('subtrees', subtrees, isList, 'a list of at least one path, such as /kafka')
  return subtrees.map((given: unknown) => {
    const path = typeof given === 'string' ? given.replace(/(?<=[^/])\/$/, '') : ''
    const isPath = isNodePath(path, Number.POSITIVE_INFINITY) && !path.includes('*')
    requireRule('subtrees', given, isPath, 'absolute paths without wildcards, such as /kafka')
    return path
  })
}

function resolveTimeouts({ minSessionTimeoutMs: min, maxSessionTimeoutMs: max }: ZooKeeperOptions) {
  const rule = (least: number) => `a whole number from ${least} to ${maxLeaseTimeoutMs}`
  const isMin = min === undefined || isWhole(min, shortestTimeoutMs, maxLeaseTimeoutMs)
  requireRule('minSessionTimeoutMs', min, isMin, rule(shortestTimeoutMs))
  const least = min ?? shortestTimeoutMs
  const isMax = max === undefined || isWhole(max, least, maxLeaseTimeoutMs)
  requireRule('maxSessionTimeoutMs', max, isMax, rule(least))
  const maxSessionTimeoutMs = max ?? Math.max(least, defaultMaxSessionTimeoutMs)
  const minSessionTimeoutMs = min ?? Math.min(maxSessionTimeoutMs, defaultMinSessionTimeoutMs)
  return { minSessionTimeoutMs, maxSessionTimeoutMs }
}

function parseListen(listen: string | number): { host: string; port: number } {
  const text = typeof listen === 'string' || typeof listen === 'number' ? `${listen}`.trim() : ''
  const match = /^(?:(?:\[([\da-f:.]+)\]|([^[\]:\s]*)):)?(\d{1,5})$/i.exec(text)
  const port = Number(match?.[3])
  requireRule('listen', listen, port <= 65_535, 'host:port such as 127.0.0.1:2181, or a port')
  const host = match?.[1] ?? match?.[2] ?? ''
  // Clients try both families for `localhost`, and not all of them can use IPv6.
  return { host: host === '' || host === 'localhost' ? '127.0.0.1' : host, port }
}
