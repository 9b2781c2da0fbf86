/**
 * Validates the options of `createPeer` and fills in the defaults, before anything starts. An error
 * names the option, its value and the rule that the value breaks.
 */

import { type Algorithm, maxPriority } from '@quorate/election'
import {
  type Address,
  datacenterTiming,
  economyTiming,
  lanTiming,
  localTiming,
  longestLeaseMs,
  parseAddress,
  safetyPeriodOf,
  type Timing,
  type TransportName,
  wanTiming,
  withoutSecrets,
} from '@quorate/kernel'
import { maxTextBytes } from '@quorate/membership'
import { defaultLimits, type Limits, maxLimits, maxLongPathBytes } from '@quorate/replicated-state'
import { rotationRule } from '@quorate/runtime'
import { fromString } from 'uint8arrays/from-string'
import {
  given,
  isWhole,
  requireBoolean,
  requireFields,
  requireRule,
  requireVoterCount,
} from '../arguments/rules.ts'
import { encodeMetadata } from '../model/metadata.ts'
import type { Logger } from '../reporting/logger.ts'
import { stderrLogger } from '../reporting/stderr-logger.ts'
import { exactList, isExactList, resolveKubernetes } from './kubernetes.ts'
import { defaultLan, isBlank } from './lists.ts'
import type { PeerOptions, ResolvedOptions, TimingOptions } from './peer-options.ts'
import { resolveStopOnSignal } from './stop-on-signal.ts'

/** Five voters tolerate the loss of two. */
const defaultVoters = 5

/** Checks one option, and returns the fields of `ResolvedOptions` that follow from it. */
type Resolver = (options: PeerOptions) => Partial<ResolvedOptions>

/**
 * One row for each option; a missing or extra row does not compile. The rows run in order, so a
 * resolver may rely on the checks above it.
 */
const resolvers = {
  runAs: resolveRunAs,
  cluster: ({ cluster }) => ({ cluster: resolveCluster(cluster) }),
  name: ({ name }) => ({ name: name === undefined ? undefined : requireText('name', name) }),
  secret: (options) => ({ secret: resolveSecret(options) }),
  allow: ({ allow }) => ({ allow: resolveAllow(allow) }),
  listen: ({ listen }) => ({ listen: resolveListen(listen) }),
  transport: ({ transport }) => ({ transport: resolveTransport(transport) }),
  crashEvidence: ({ crashEvidence }) => resolveCrashEvidence(crashEvidence),
  advertise: ({ advertise }) => ({ advertise: resolveAdvertise(advertise) }),
  discovery: (options) => ({ discovery: resolveDiscovery(options) }),
  gossip: ({ gossip = true }) => ({ gossip: requireBoolean('gossip', gossip) }),
  bootstrap: (options) => ({
    bootstrap: resolveBootstrap(options.bootstrap),
    ...resolveList(options),
  }),
  voters: (options) => ({ voters: resolveVoters(options) }),
  voter: resolveVoter,
  storage: ({ storage }) => ({ storage: resolveStorage(storage) }),
  metadata: ({ metadata }) => ({
    metadata: metadata === undefined ? undefined : encodeMetadata(metadata),
  }),
  election: ({ election }) => ({ algorithm: resolveElection(election) }),
  priority: ({ priority }) => ({ priority: resolvePriority(priority) }),
  zone: resolveZone,
  limits: ({ limits }) => ({ limits: resolveLimits(limits) }),
  zookeeperLimits: resolveLimitsPlan,
  timing: ({ timing }) => ({ timing: resolveTiming(timing ?? 'lan') }),
  worker: (options) => ({ worker: resolveWorker(options) }),
  stopOnSignal: ({ stopOnSignal }) => ({ stopOnSignal: resolveStopOnSignal(stopOnSignal) }),
  releaseOnExit: ({ releaseOnExit = false }) => ({
    releaseOnExit: requireBoolean('releaseOnExit', releaseOnExit),
  }),
  acceptRisks: resolveAcceptRisks,
  logger: ({ logger }) => ({ logger: resolveLogger(logger) }),
} satisfies Record<keyof PeerOptions, Resolver>

/** The fields that some row returns. */
type ResolvedField = {
  [Option in keyof typeof resolvers]: keyof ReturnType<(typeof resolvers)[Option]>
}[keyof typeof resolvers]

/** @throws QuorateError ERR_QUORATE_OPTION */
export function resolveOptions(options: PeerOptions): ResolvedOptions {
  try {
    return resolveAll(options)
  } catch (error) {
    throw withoutSecrets(error, options?.secret)
  }
}

/** Does not compile if `ResolvedOptions` requires a field that no row returns. */
function resolveAll(options: PeerOptions): ResolvedOptions {
  requireFields(undefined, options, Object.keys(resolvers))
  const fields = Object.values(resolvers).map((resolve) => resolve(options))
  return Object.assign({}, ...fields) as Pick<ResolvedOptions, ResolvedField>
}

/** `withRunAs` has applied the variables and the defaults. */
function resolveRunAs({ runAs }: PeerOptions): Pick<ResolvedOptions, 'exitsOnFatal'> {
  const isKnown = runAs === undefined || runAs === 'replica' || runAs === 'script'
  requireRule('runAs', runAs, isKnown, "'replica' or 'script'")
  return runAs === 'replica' ? { exitsOnFatal: true } : {}
}

function resolveCluster(cluster: string): string {
  const rule =
    'set in the code, or in QUORATE_CLUSTER for runAs or optionsFromEnv(), to a name of 1 to 64 characters'
  requireRule('cluster', cluster, cluster !== undefined, rule)
  return requireText('cluster', cluster)
}

/**
 * The keyring owns the rule for secrets. Check it early, because the error for a value that cannot
 * be cloned to a worker thread would quote that value.
 */
function resolveSecret({ cluster, secret }: PeerOptions): ResolvedOptions['secret'] {
  rotationRule(cluster, secret)
  return secret
}

function resolveListen(listen: PeerOptions['listen'] = {}): ResolvedOptions['listen'] {
  requireFields('listen', listen, ['host', 'port'])
  const { host = '127.0.0.1', port = 0 } = listen
  requireRule(
    'listen.host',
    host,
    typeof host === 'string' && host !== '',
    "an IP address of this machine, or localhost, or 'lan'",
  )
  requireRule('listen.port', port, isWhole(port, 0, 65_535), 'a whole number from 0 to 65535')
  return { host: host.trim(), port }
}

function resolveTransport(transport: PeerOptions['transport'] = 'tcp'): TransportName {
  const isOne = transport === 'tcp' || transport === 'quic'
  requireRule('transport', transport, isOne, "'tcp' or 'quic'")
  return transport
}

function resolveCrashEvidence(
  evidence: PeerOptions['crashEvidence'] = 'auto',
): Pick<ResolvedOptions, 'crashEvidence' | 'hasLifelines' | 'areLifelinesOptional'> {
  const isKnown = ['auto', 'lifelines', 'off'].includes(evidence)
  const hint = typeof evidence === 'object' ? ' (the default needs no trustedSubnets)' : ''
  requireRule('crashEvidence', evidence, isKnown, `'lifelines', 'auto' or 'off'${hint}`)
  if (evidence === 'off') return { crashEvidence: false }
  return { crashEvidence: true, hasLifelines: true, areLifelinesOptional: evidence === 'auto' }
}

function resolveAdvertise(advertise: PeerOptions['advertise']): Address | undefined {
  if (advertise === undefined) return undefined
  const rule = '[host:port] with a port from 1 to 65535'
  requireRule('advertise', advertise, Array.isArray(advertise), rule)
  const entries = advertise.filter((entry) => !isBlank(entry))
  requireRule('advertise', advertise, entries.length <= 1 && entries.every(isAddress), rule)
  return entries[0]?.trim()
}

function isAddress(entry: unknown): boolean {
  return typeof entry === 'string' && parseAddress(entry.trim()) !== undefined
}

function resolveDiscovery(options: PeerOptions): ResolvedOptions['discovery'] {
  const { discovery = {} } = options
  const fields = ['lan', 'seeds', 'dns', 'file', 'resolve', 'kubernetes', 'lagMs']
  requireFields('discovery', discovery, fields)
  const { lan = defaultLan(options), seeds = [], dns, file, resolve, lagMs = 0 } = discovery
  const isCallable = resolve === undefined || typeof resolve === 'function'
  requireRule(
    'discovery.resolve',
    resolve,
    isCallable,
    'a function that returns an array of host:port',
  )
  requireRule(
    'discovery.lagMs',
    lagMs,
    isWhole(lagMs, 0, 600_000),
    'whole milliseconds from 0 to 600000',
  )
  if (typeof lan !== 'boolean') {
    requireFields('discovery.lan', lan, ['interfaces'], 'true, false or an object')
  }
  requireRule('discovery.seeds', seeds, Array.isArray(seeds), 'an array of host:port')
  for (const [i, seed] of seeds.entries()) {
    const isValid = isBlank(seed) || isAddress(seed)
    requireRule(`discovery.seeds[${i}]`, seed, isValid, 'host:port with a port from 1 to 65535')
  }
  // The runtime validates what only it can know, such as which interfaces exist.
  // It also drops the blank seeds, so that its errors name the index that the caller used.
  const others = { ...(resolve !== undefined && { resolve }), ...resolveKubernetes(discovery) }
  return { lan, seeds: [...seeds], dns, file, ...others }
}

/** The default lag of the list of replicas, as a share of the safety period. */
const lagShare = 0.4

function resolveList({ bootstrap, discovery, timing }: PeerOptions): Pick<ResolvedOptions, 'list'> {
  if (bootstrap !== 'auto') return {}
  if (isExactList(discovery)) return { list: exactList(discovery) }
  const periodMs = safetyPeriodOf(resolveTiming(timing ?? 'lan'))
  if (discovery?.lagMs !== undefined) return { list: { lagMs: discovery.lagMs } }
  return { list: { lagMs: lagShare * periodMs, isLagAssumed: true } }
}

function resolveWorker({ worker = false, transport }: PeerOptions): boolean {
  requireBoolean('worker', worker)
  // The native QUIC package corrupts process memory when a thread that uses it exits.
  const isSafe = !worker || transport !== 'quic'
  requireRule('worker', worker, isSafe, "false with transport 'quic'")
  return worker
}

/** Matches the id of an Ed25519 identity in libp2p's format. */
const peerId = /^12D3KooW[1-9A-HJ-NP-Za-km-z]{44}$/

function resolveAllow(allow: PeerOptions['allow']): ResolvedOptions['allow'] {
  if (allow === undefined) return undefined
  requireRule('allow', allow, Array.isArray(allow), 'a list of peer ids')
  for (const [i, id] of allow.entries()) {
    const isId = typeof id === 'string' && peerId.test(id.trim())
    requireRule(`allow[${i}]`, id, isId || isBlank(id), "a peer's id, as returned by peer.id")
  }
  return allow.filter((id) => !isBlank(id)).map((id) => id.trim())
}

function resolveBootstrap(bootstrap: PeerOptions['bootstrap']): ResolvedOptions['bootstrap'] {
  if (bootstrap === undefined || bootstrap === 'auto') return bootstrap
  requireFields('bootstrap', bootstrap, ['expect'], "'auto' or an object")
  const { expect } = bootstrap
  requireRule('bootstrap.expect', expect, isWhole(expect, 1, 9), 'a whole number from 1 to 9')
  return { expect }
}

function resolveVoters({ voters, bootstrap }: PeerOptions): number {
  if (voters !== undefined) return requireVoterCount('voters', voters)
  const expect = typeof bootstrap === 'object' ? bootstrap.expect : 0
  return Math.max(defaultVoters, expect % 2 === 0 ? expect + 1 : expect)
}

function resolveVoter({ voter = true, bootstrap }: PeerOptions): Pick<ResolvedOptions, 'voter'> {
  if (requireBoolean('voter', voter)) return {}
  const rule = 'left out with voter: false, because an observer only joins a cluster'
  requireRule('bootstrap', bootstrap, bootstrap === undefined, rule)
  return { voter: false }
}

function resolveStorage(storage: PeerOptions['storage']): ResolvedOptions['storage'] {
  if (storage === undefined || storage === 'memory') return undefined
  if (typeof storage === 'string') {
    requirePath('storage', storage)
    return { directory: storage, adopt: false }
  }
  requireFields(
    'storage',
    storage,
    ['directory', 'adopt'],
    "'memory', the path of a directory, or an object",
  )
  const { directory, adopt = false } = storage
  requirePath('storage.directory', directory)
  return { directory, adopt: requireBoolean('storage.adopt', adopt) }
}

function requirePath(name: string, value: unknown): void {
  const isPath = typeof value === 'string' && value !== '' && !value.includes('\0')
  requireRule(name, value, isPath, 'the path of a directory')
}

function resolveElection(election: PeerOptions['election'] = {}): Algorithm {
  requireFields('election', election, ['algorithm'])
  const { algorithm = 'bully' } = election
  const isKnown = algorithm === 'bully' || algorithm === 'ring'
  requireRule('election.algorithm', algorithm, isKnown, "'bully' or 'ring'")
  return algorithm
}

function resolvePriority(priority = 0): number {
  const rule = `a whole number from −${maxPriority} to ${maxPriority}`
  requireRule('priority', priority, isWhole(priority, -maxPriority, maxPriority), rule)
  return priority
}

/** A zone often comes from a file with a line end, or from a label that the pod lacks. */
function resolveZone({ zone = '' }: PeerOptions): Pick<ResolvedOptions, 'zone'> {
  const name = typeof zone === 'string' ? zone.trim() : zone
  return name === '' ? {} : { zone: requireText('zone', name) }
}

/** Enough for a short name plus the number of a sequential key. */
const minPathBytes = 32

/** `base` supplies the limits that are left out. */
export function resolveLimits(
  limits: PeerOptions['limits'] = {},
  base = defaultLimits,
  highest = maxLimits,
): Limits {
  requireFields('limits', limits, Object.keys(defaultLimits))
  const { valueBytes = base.valueBytes } = limits
  const resolved: Limits = {
    ...base,
    transactionBytes: Math.max(base.transactionBytes, valueBytes),
    ...given(limits),
  }
  // The order matters: the minimum of one limit can depend on an earlier limit.
  const least = { pathBytes: minPathBytes, transactionBytes: valueBytes }
  for (const field of Object.keys(defaultLimits) as (keyof Limits)[]) {
    const from = field in least ? least[field as keyof typeof least] : 1
    const most = highest[field]
    const ofValue = field === 'transactionBytes' ? ', which is limits.valueBytes,' : ''
    const rule = `a whole number from ${from}${ofValue} to ${most}`
    requireRule(`limits.${field}`, resolved[field], isWhole(resolved[field], from, most), rule)
  }
  return resolved
}

/** A limit that the options name stays as it is. */
function resolveLimitsPlan(options: PeerOptions): Pick<ResolvedOptions, 'limitsPlan'> {
  const { zookeeperLimits = false, limits } = options
  if (!requireBoolean('zookeeperLimits', zookeeperLimits)) return {}
  const limitsPlan = {
    ...(limits?.pathBytes === undefined && { pathBytes: maxLongPathBytes }),
    ...(limits?.storeBytes === undefined && { storeBytes: maxLimits.storeBytes }),
  }
  return Object.keys(limitsPlan).length === 0 ? {} : { limitsPlan }
}

const presets = new Map<unknown, Timing>([
  ['local', localTiming],
  ['datacenter', datacenterTiming],
  ['lan', lanTiming],
  ['economy', economyTiming],
  ['wan', wanTiming],
])

/** `base` supplies the times that an object leaves out. */
export function resolveTiming(
  timing: Exclude<PeerOptions['timing'], undefined>,
  base = lanTiming,
): Timing {
  const preset = presets.get(timing)
  return preset ?? resolveTimes(timing as TimingOptions, base)
}

/** Checks the constraints between timing values. Every preset satisfies them too. */
export function resolveTimes(timing: TimingOptions, base = lanTiming): Timing {
  const fields = [...Object.keys(lanTiming), 'safetyPeriodMs']
  requireFields(
    'timing',
    timing,
    fields,
    "'economy', 'datacenter', 'local', 'lan', 'wan' or an object",
  )
  const resolved: Timing = { ...base, ...given(timing) }
  for (const [field, value] of Object.entries(resolved)) {
    if (field !== 'driftBound') requireMilliseconds(field, value)
  }
  const requireTime = (field: keyof Timing, holds: boolean, rule: string) =>
    requireRule(`timing.${field}`, resolved[field], holds, rule)
  const {
    heartbeatMs,
    driftBound,
    leaseMs,
    probeIntervalMs,
    probeTimeoutMs,
    roundMs,
    sessionTimeoutMs,
    electionTimeoutMs,
  } = resolved
  const isDrift = typeof driftBound === 'number' && driftBound >= 0 && driftBound <= 0.2
  requireTime('driftBound', isDrift, 'a number from 0 to 0.2')
  const maxLeaseMs = Math.floor(longestLeaseMs(electionTimeoutMs, driftBound))
  const electionTimeout = `electionTimeoutMs (${electionTimeoutMs})`
  requireTime(
    'leaseMs',
    leaseMs <= maxLeaseMs,
    `at most ${maxLeaseMs}, which is ${electionTimeout} · (1 − driftBound)² / (1 + driftBound)`,
  )
  requireTime('heartbeatMs', heartbeatMs * 3 <= leaseMs, `at most a third of leaseMs (${leaseMs})`)
  requireTime('roundMs', roundMs < electionTimeoutMs, `less than ${electionTimeout}`)
  requireTime(
    'sessionTimeoutMs',
    sessionTimeoutMs > 2 * electionTimeoutMs,
    `more than twice ${electionTimeout}`,
  )
  requireTime(
    'probeTimeoutMs',
    probeTimeoutMs < probeIntervalMs,
    `less than probeIntervalMs (${probeIntervalMs})`,
  )
  return resolved
}

function resolveAcceptRisks({ acceptRisks }: PeerOptions): Pick<ResolvedOptions, 'acceptRisks'> {
  if (acceptRisks === undefined) return {}
  const isList = Array.isArray(acceptRisks) && acceptRisks.every((one) => typeof one === 'string')
  requireRule('acceptRisks', acceptRisks, isList, "a list of names, such as ['one-machine']")
  return { acceptRisks: acceptRisks.map((name) => name.trim()).filter(Boolean) }
}

function resolveLogger(logger = stderrLogger): Logger {
  for (const level of ['debug', 'info', 'warn', 'error'] as const) {
    const isFunction = typeof logger?.[level] === 'function'
    requireRule(`logger.${level}`, logger?.[level], isFunction, 'a function (fields, message)')
  }
  return logger
}

function requireText(name: string, value: string): string {
  // A lone surrogate has no UTF-8 encoding, so other peers would read a different name.
  const isText = typeof value === 'string' && value.isWellFormed()
  const isFitting = isText && value.length >= 1 && value.length <= 64
  requireRule(name, value, isFitting, 'a well-formed string of 1 to 64 characters')
  // A longer string would not fit in a membership packet.
  const isShort = fromString(value).length <= maxTextBytes
  requireRule(name, value, isShort, `at most ${maxTextBytes} bytes long in UTF-8`)
  return value
}

function requireMilliseconds(name: string, value: unknown): void {
  const isInRange = typeof value === 'number' && value >= 1 && value <= 600_000
  requireRule(`timing.${name}`, value, isInRange, 'milliseconds from 1 to 600000')
}
