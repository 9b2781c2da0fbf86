/** The options of a ZooKeeper gateway, and their validation. */
import { createHash } from 'node:crypto'
import { isIPv4 } from 'node:net'
import { maxLeases, maxLeaseTimeoutMs } from '@quorate/replicated-state'
import {
  defaultMaxConnections,
  defaultMaxSessionTimeoutMs,
  defaultMinSessionTimeoutMs,
} from '@quorate/zookeeper'
import type { ServerOptions } from '../host/gateway/contract.ts'
import { isWhole, requireFields, requireRule } from '../options/rules.ts'

export interface ZooKeeperOptions {
  /**
   * `host:port`, or a port on loopback. Port 0 picks a free one. Any host but loopback needs
   * `digests`. @default '127.0.0.1:2181'
   */
  readonly listen?: string | number | undefined
  /** Ids made by `digestOf`. If given, each client must authenticate as one of them. */
  readonly digests?: readonly string[] | undefined
  /** A client that asks for a shorter timeout gets this one. @default 4,000 */
  readonly minSessionTimeoutMs?: number | undefined
  /** A client that asks for a longer timeout gets this one. @default 40,000 */
  readonly maxSessionTimeoutMs?: number | undefined
  /** Further connections are closed at once. @default 1,000 */
  readonly maxConnections?: number | undefined
}

const fields = ['listen', 'digests', 'minSessionTimeoutMs', 'maxSessionTimeoutMs', 'maxConnections']

/** A third of the timeout must cover several renewals. */
const shortestTimeoutMs = 1_000

/** Returns ZooKeeper's id for a name and password: the name, a colon, and a SHA-1 hash in base64. */
export function digestOf(name: string, password: string): string {
  const isName = typeof name === 'string' && /^[^:]+$/.test(name)
  requireRule('name', name, isName, 'text without a colon')
  requireRule('password', '(not shown)', typeof password === 'string', 'text')
  return `${name}:${createHash('sha1').update(`${name}:${password}`).digest('base64')}`
}

export function resolveZooKeeperOptions(options: ZooKeeperOptions): ServerOptions {
  requireFields(undefined, options, fields)
  const { listen = 2181, digests = [], maxConnections = defaultMaxConnections } = options
  const { host, port } = parseListen(listen)
  const areDigests = Array.isArray(digests) && digests.every(isDigest)
  const digestRule = 'a list of name:hash, with the SHA-1 of name:password in base64 (see digestOf)'
  // A mistaken value is likely to be a password.
  requireRule('digests', '(not shown)', areDigests, digestRule)
  const listenRule =
    'on loopback unless digests are required, because any client can change any key'
  requireRule('listen', listen, digests.length > 0 || isLoopback(host), listenRule)
  const isCount = isWhole(maxConnections, 1, maxLeases)
  requireRule('maxConnections', maxConnections, isCount, `a whole number from 1 to ${maxLeases}`)
  return { host, port, digests: [...digests], maxConnections, ...resolveTimeouts(options) }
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

function isLoopback(host: string): boolean {
  return host === '::1' || (isIPv4(host) && host.startsWith('127.'))
}

function isDigest(digest: unknown): boolean {
  return typeof digest === 'string' && /^[^:]+:[\d+/A-Za-z]{27}=$/.test(digest)
}
