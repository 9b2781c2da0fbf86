/** `optionsFromEnv`: the options of `createPeer` that the variables of `quorate serve` stand for. */
import { notShown, optionError, QuorateError, type Secret, withoutSecrets } from '@quorate/kernel'
import { emitWarning, resolveDnsNames, resolvePortsOptions, rotationRule } from '@quorate/runtime'
import { given, requireBoolean, requireFields, requireRule } from '../arguments/rules.ts'
import { leftoverIn } from '../options/leftovers.ts'
import type { PeerOptions } from '../options/peer-options.ts'
import { resolveOptions } from '../options/resolve.ts'
import { withFieldsOf } from './merge.ts'
import * as parsers from './parsers.ts'
import { scriptOptions } from './script-options.ts'
import { readSecretFile } from './secret-file.ts'
import { slipInName, slipInValue } from './slips.ts'
import { type Environment, listNames, secretNames, variablesIn } from './variables.ts'

type Options = Partial<PeerOptions>
type Row = readonly [option: string, parse: (text: string) => unknown]

const asIs = (text: string) => text

/** Of two rows for one option, the later one wins. */
const rows: Readonly<Record<string, Row>> = {
  QUORATE_SECRET: ['secret', asIs],
  QUORATE_SECRET_FILE: ['secret', readSecretFile],
  QUORATE_SECOND_SECRET: ['secondSecret', checkedSecret],
  QUORATE_SECOND_SECRET_FILE: ['secondSecret', (file) => checkedSecret(readSecretFile(file))],
  QUORATE_ALLOW: ['allow', parsers.parseList],
  QUORATE_CLUSTER: ['cluster', asIs],
  QUORATE_NAME: ['name', asIs],
  QUORATE_LISTEN: ['listen', parsers.parseListen],
  QUORATE_ADVERTISE: ['advertise', (text) => [text]],
  QUORATE_TRANSPORT: ['transport', asIs],
  QUORATE_LAN: ['discovery.lan', parsers.parseSwitch],
  QUORATE_LAN_INTERFACES: ['discovery.lan', parsers.parseInterfaces],
  QUORATE_SEEDS: ['discovery.seeds', parsers.parseList],
  QUORATE_DNS: ['discovery.dns', parsers.parseList],
  QUORATE_PEERS_FILE: ['discovery.file', asIs],
  QUORATE_DISCOVERY_LAG_MS: ['discovery.lagMs', parsers.parseInteger],
  QUORATE_KUBERNETES: ['discovery.kubernetes.selector', asIs],
  QUORATE_KUBERNETES_NAMESPACE: ['discovery.kubernetes.namespace', asIs],
  QUORATE_KUBERNETES_PORT: ['discovery.kubernetes.port', parsers.parsePort],
  QUORATE_KUBERNETES_CONTAINER: ['discovery.kubernetes.container', asIs],
  QUORATE_BOOTSTRAP: ['bootstrap', parsers.parseBootstrap],
  QUORATE_DATA: ['storage.directory', asIs],
  QUORATE_ADOPT: ['storage.adopt', parsers.parseSwitch],
  QUORATE_VOTERS: ['voters', parsers.parseInteger],
  QUORATE_PRIORITY: ['priority', parsers.parseInteger],
  QUORATE_ZONE: ['zone', asIs],
  QUORATE_TIMING: ['timing', parsers.parseTiming],
  QUORATE_LIMITS: ['limits', parsers.parseNumbers],
  QUORATE_ELECTION: ['election.algorithm', asIs],
  QUORATE_CRASH_EVIDENCE: ['crashEvidence', parsers.parseCrashEvidence],
  QUORATE_WORKER: ['worker', parsers.parseSwitch],
  QUORATE_ACCEPT_RISKS: ['acceptRisks', parsers.parseList],
}

export const peerVariables: readonly string[] = Object.keys(rows)

interface Use {
  /** Throws unless `QUORATE_LISTEN` names a host. @default false */
  readonly required?: boolean | undefined
  /**
   * Returns the options for a script in a replica's environment: no vote, `storage`, `bootstrap` or
   * `advertise`, and its own name and port. They override the code's. @default false
   */
  readonly script?: boolean | undefined
}

/**
 * Reads the variables of `quorate serve`, such as `QUORATE_LISTEN` and `QUORATE_SECRET_FILE`, and
 * returns only the options whose variables are set. Spread the result last. It then replaces whole
 * options of the code, also `cluster`, so prefer `runAs`, which merges and checks them. An unknown
 * `QUORATE_` name causes a process warning, as does a value such as `${NAME}`.
 * See docs/reference/options.md.
 *
 * @throws QuorateError ERR_QUORATE_OPTION with the variable's name: its value is invalid, or
 * `QUORATE_LISTEN` names no host although `required` or a variable of discovery is set.
 */
export function optionsFromEnv(
  env: Environment = process.env,
  use: Use = {},
): Partial<PeerOptions> {
  const options = readVariables(env, use)
  requireHostForDiscovery(env, options)
  return options
}

/** Returns the options that the variables set. `code` has the options beside `runAs`. */
export function readVariables(source: Environment, use: Use, code: Options = {}): Options {
  // A validated environment, such as envalid's, throws for a name that it lacks.
  const env = Object.fromEntries(Object.entries(source))
  // As the callback of `map()`, this function gets an index.
  const { required, script } = checkedUse(env, typeof use === 'number' ? {} : use)
  const variables = variablesIn(env)
  for (const [name, text] of variables) {
    const slip = name in rows ? slipInValue(name, text) : slipInName(name, peerVariables)
    // The peer itself warns of a leftover in its secret.
    const isRepeated =
      code.runAs && secretNames.includes(name) && leftoverIn(text, { isSecret: true })
    if (slip !== undefined && !isRepeated) warnOnce(source, slip)
  }
  if (parsers.isOff(variables.get('QUORATE_ADOPT') ?? '')) variables.delete('QUORATE_ADOPT')
  const read: Partial<PeerOptions> & { secondSecret?: Secret } = {}
  try {
    for (const [name, [option, parse]] of Object.entries(rows)) {
      const text = variables.get(name)
      if (text !== undefined) setAt(read, option, parsed(name, text, parse))
    }
    const { secondSecret, ...named } = read
    if (variables.get('QUORATE_DATA') === 'memory') named.storage = 'memory'
    requireSameCluster(code.cluster, named.cluster)
    const listen = listenOf(code, named, script)
    if (listen !== code.listen) named.listen ??= {}
    const merged = withFieldsOf({ ...code, listen }, named)
    if (required && (merged.listen ?? listen)?.host === undefined) {
      throw refusal('QUORATE_LISTEN', variables.get('QUORATE_LISTEN'), requiredRule)
    }
    requireCompanions(variables, { ...code, ...merged })
    const options = script ? scriptOptions(merged, code, named.discovery) : merged
    checkValues(variables, { ...given(code), ...options })
    if (secondSecret === undefined) return options
    const [first] = [options.secret ?? code.secret].flat()
    return { ...options, secret: [first as Secret, secondSecret] }
  } catch (error) {
    const texts = secretNames.map((name) => variables.get(name))
    throw withoutSecrets(error, [code.secret, read.secret, read.secondSecret, ...texts])
  }
}

/** Otherwise a script for one cluster, started on a machine of another, would write into that. */
function requireSameCluster(inCode: string | undefined, inVariable: string | undefined): void {
  if (inCode === undefined || inVariable === undefined || inCode === inVariable) return
  const rule = `unset, or the cluster that the code names (${JSON.stringify(inCode)}); to let the variable choose, remove cluster from the code`
  throw refusal('QUORATE_CLUSTER', inVariable, rule)
}

/**
 * The part of the code's `listen` that counts. A loopback host does not if the variables speak of
 * other machines. A port in a script's code belongs to no replica.
 */
function listenOf({ listen }: Options, { discovery }: Options, isScript?: boolean) {
  if (listen === undefined) return undefined
  const { host, port } = Object(listen)
  const isDiscarded = findsOthers(discovery) && parsers.isLoopbackHost(String(host))
  if (isScript) return isDiscarded ? {} : { host }
  return isDiscarded ? { port } : listen
}

function findsOthers({ seeds, dns, file, kubernetes, lan }: Options['discovery'] = {}): boolean {
  return Boolean(seeds ?? dns ?? file ?? kubernetes ?? lan)
}

/** A route that calls `sharedPeer` reads the same variables in each request. */
const warned = new WeakMap<Environment, Set<string>>()

function warnOnce(source: Environment, text: string): void {
  const texts = warned.get(source) ?? new Set<string>()
  if (texts.has(text)) return
  warned.set(source, texts.add(text))
  emitWarning(text)
}

const requiredRule = `this machine's host and port, such as 10.0.0.1:7400, or each machine starts its own cluster (check that the variables reach the process; to run all peers on one machine, set QUORATE_LISTEN=127.0.0.1 without a port)`

function checkedUse(env: Environment, use: Use): Use {
  // Read as an environment, `{ required: true }` would require nothing.
  const isMisplaced = [env.required, env.script].some((value) => typeof value === 'boolean')
  const rule = 'the variables, as in optionsFromEnv(process.env, { required: true })'
  requireRule('env', notShown, !isMisplaced, rule)
  requireFields(undefined, use, ['required', 'script'])
  const { required = false, script = false } = use
  return {
    required: requireBoolean('required', required),
    script: requireBoolean('script', script),
  }
}

/** Checks the second secret by itself, so that an error names the right variable. */
function checkedSecret(secret: Secret): Secret {
  try {
    rotationRule('any', secret)
    return secret
  } catch (error) {
    throw error instanceof QuorateError ? new parsers.UnreadableText(`${error.data.rule}`) : error
  }
}

function parsed(name: string, text: string, parse: Row[1]): unknown {
  try {
    return parse(text)
  } catch (error) {
    throw error instanceof parsers.UnreadableText ? refusal(name, text, error.rule) : error
  }
}

function setAt(options: object, path: string, value: unknown): void {
  const [field = '', ...rest] = path.split('.')
  const target = options as Record<string, unknown>
  target[field] = rest.length === 0 ? value : (target[field] ?? {})
  if (rest.length > 0) setAt(target[field] as object, rest.join('.'), value)
}

/** The start of some names, the variable that they need, and what that holds. */
const companions = [
  ['QUORATE_KUBERNETES_', 'QUORATE_KUBERNETES', 'a selector such as app=orders'],
  ['QUORATE_SECOND_SECRET', 'QUORATE_SECRET', 'the secret that encrypts'],
  ['QUORATE_ADOPT', 'QUORATE_DATA', 'a directory'],
] as const

/** The code may supply what the main variable would. */
function requireCompanions(variables: Map<string, string>, options: Options): void {
  const supplied = {
    QUORATE_KUBERNETES: options.discovery?.kubernetes?.selector,
    QUORATE_SECRET: options.secret,
    QUORATE_DATA: options.storage?.directory,
  }
  for (const [details, main, rule] of companions) {
    const detail = peerVariables.find((name) => variables.has(name) && name.startsWith(details))
    if (detail === undefined || supplied[main] !== undefined) continue
    throw refusal(main, variables.get(main), `${rule} when ${detail} is set`)
  }
  const lan = variables.get('QUORATE_LAN')
  if (variables.has('QUORATE_LAN_INTERFACES') && parsers.isOff(lan ?? '')) {
    throw refusal('QUORATE_LAN', lan, 'true when QUORATE_LAN_INTERFACES is set')
  }
}

export function requireHostForDiscovery(env: Environment, { listen }: Options): void {
  const variables = variablesIn(env)
  const isOn = (name: string) => variables.has(name) && !parsers.isOff(variables.get(name) ?? '')
  const source = [...listNames, 'QUORATE_LAN_INTERFACES', 'QUORATE_LAN'].find(isOn)
  if (source === undefined || listen?.host !== undefined) return
  const rule = `a host and port such as 0.0.0.0:7400 when ${source} is set, or each machine starts its own cluster`
  throw refusal('QUORATE_LISTEN', variables.get('QUORATE_LISTEN'), rule)
}

/** Runs the checks of `createPeer` now, so that the error names the variable. The code may add the rest. */
function checkValues(variables: Map<string, string>, options: Partial<PeerOptions>): void {
  try {
    const resolved = resolveOptions({ cluster: 'any', secret: 'x'.repeat(32), ...options })
    // A missing host has its own error, so leave out what depends on the host.
    const discovery = { ...resolved.discovery, seeds: [] }
    const hasHost = options.listen?.host !== undefined
    resolvePortsOptions(hasHost ? resolved : { ...resolved, advertise: undefined, discovery })
    resolveDnsNames(resolved.discovery.dns)
  } catch (error) {
    if (!(error instanceof QuorateError)) throw error
    const { option, rule } = error.data as { option: string; rule: string }
    const [name, text] =
      peerVariables
        .filter((one) => variables.has(one) && option.startsWith(rows[one]?.[0] ?? ''))
        .map((one) => [one, variables.get(one)])
        .at(-1) ?? []
    if (name === undefined) throw error
    const isWhole = rows[name]?.[0] === option
    throw refusal(name, text, isWhole ? rule : `such that ${option} is ${rule}`)
  }
}

function refusal(name: string, text: string | undefined, broken: string): QuorateError {
  // An uncaught error ends the process before Node prints the warning about the same value.
  const slip = text && slipInValue(name, text)
  const rule = slip ? `${broken} (${slip})` : broken
  if (name.includes('_SECRET') && text !== undefined) return optionError(name, notShown, rule)
  // For a string of digits, the message would advise `Number()`.
  return optionError(name, text && Number.isFinite(Number(text)) ? Number(text) : text, rule)
}
