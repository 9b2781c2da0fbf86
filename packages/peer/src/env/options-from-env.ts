/** `optionsFromEnv`: the options of `createPeer` that the variables of `quorate serve` stand for. */
import { notShown, optionError, QuorateError, withoutSecrets } from '@quorate/kernel'
import { emitWarning, resolveDnsNames, resolvePortsOptions } from '@quorate/runtime'
import type { PeerOptions } from '../options/peer-options.ts'
import { resolveOptions } from '../options/resolve.ts'
import { didYouMean, nearestNames } from '../reporting/nearest-names.ts'
import * as parsers from './parsers.ts'
import { readSecretFile } from './secret-file.ts'
import { type Environment, variablesIn, verbatimNames } from './variables.ts'

type Row = readonly [option: string, parse: (text: string) => unknown]

const asIs = (text: string) => text

/** Of two rows for one option, the later one wins. */
const rows: Readonly<Record<string, Row>> = {
  QUORATE_SECRET: ['secret', asIs],
  QUORATE_SECRET_FILE: ['secret', readSecretFile],
  QUORATE_CLUSTER: ['cluster', asIs],
  QUORATE_NAME: ['name', asIs],
  QUORATE_LISTEN: ['listen', parsers.parseListen],
  QUORATE_ADVERTISE: ['advertise', (text) => [text]],
  QUORATE_TRANSPORT: ['transport', asIs],
  QUORATE_LAN: ['discovery.lan', parsers.parseSwitch],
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
  QUORATE_VOTERS: ['voters', parsers.parseInteger],
  QUORATE_PRIORITY: ['priority', parsers.parseInteger],
  QUORATE_TIMING: ['timing', parsers.parseTiming],
  QUORATE_LIMITS: ['limits', parsers.parseNumbers],
  QUORATE_ELECTION: ['election.algorithm', asIs],
  QUORATE_CRASH_EVIDENCE: ['crashEvidence', parsers.parseCrashEvidence],
}

export const peerVariables: readonly string[] = Object.keys(rows)

/** The command reads or sets these, but not for a peer. */
const ofCommand = /^QUORATE_(TIMEOUT|LOCK|LOCK_HOLDERS|FENCING_TOKEN|UI_\w+|ZOOKEEPER(_\w+)?)$/

/**
 * Reads the variables of `quorate serve`, such as `QUORATE_LISTEN` and `QUORATE_SECRET_FILE`, and
 * returns only the options whose variables are set. Spread the result last, as in
 * `createPeer({ cluster: 'orders', ...optionsFromEnv() })`. An unknown `QUORATE_` name causes a
 * process warning. See docs/reference/options.md.
 *
 * @throws QuorateError ERR_QUORATE_OPTION with the variable's name: its value is invalid, or it sets
 * discovery while `QUORATE_LISTEN` names no host.
 */
export function optionsFromEnv(env: Environment = process.env): Partial<PeerOptions> {
  const variables = variablesIn(env)
  warnOfSlips(variables)
  const options: Partial<PeerOptions> = {}
  try {
    for (const [name, [option, parse]] of Object.entries(rows)) {
      const text = variables.get(name)
      if (text !== undefined) setAt(options, option, parsed(name, text, parse))
    }
    requireCompanions(variables, options)
    checkValues(variables, options)
    return options
  } catch (error) {
    throw withoutSecrets(error, [options.secret, variables.get('QUORATE_SECRET')])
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

function requireCompanions(
  variables: Map<string, string>,
  { listen, discovery }: Partial<PeerOptions>,
): void {
  const names = peerVariables.filter((name) => variables.has(name))
  const detail = names.find((name) => name.startsWith('QUORATE_KUBERNETES_'))
  if (detail !== undefined && !variables.has('QUORATE_KUBERNETES')) {
    throw refusal(
      'QUORATE_KUBERNETES',
      undefined,
      `a selector such as app=orders when ${detail} is set`,
    )
  }
  const list = names.find((name) => /_(SEEDS|DNS|PEERS_FILE|KUBERNETES)$/.test(name))
  const source = list ?? (discovery?.lan === true ? 'QUORATE_LAN' : undefined)
  if (source === undefined || listen?.host !== undefined) return
  const rule = `a host and port such as 0.0.0.0:7400 when ${source} is set, or each machine starts its own cluster`
  throw refusal('QUORATE_LISTEN', variables.get('QUORATE_LISTEN'), rule)
}

/** Runs the checks of `createPeer` now, so that the error names the variable. The code may add the rest. */
function checkValues(variables: Map<string, string>, options: Partial<PeerOptions>): void {
  try {
    const resolved = resolveOptions({ cluster: 'any', secret: 'x'.repeat(32), ...options })
    resolvePortsOptions(options.listen ? resolved : { ...resolved, advertise: undefined })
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

function refusal(name: string, text: string | undefined, rule: string): QuorateError {
  if (name.startsWith('QUORATE_SECRET')) return optionError(name, notShown, rule)
  // For a string of digits, the message would advise `Number()`.
  return optionError(name, text && Number.isFinite(Number(text)) ? Number(text) : text, rule)
}

function warnOfSlips(variables: Map<string, string>): void {
  const suffixes = peerVariables.map((name) => name.replace('QUORATE', ''))
  for (const [name, text] of variables) {
    if (verbatimNames.includes(name) && /^\s*(["']).*\1|\s#\s/s.test(text)) {
      emitWarning(
        `${name} contains quotes or a comment, which count as part of it; peers without them belong to another cluster`,
      )
    }
    if (peerVariables.includes(name) || ofCommand.test(name)) continue
    const nearest = nearestNames(name.toUpperCase().replace('QUORATE', ''), suffixes).map(
      (one) => `QUORATE${one}`,
    )
    const advice = didYouMean(nearest) ?? `the variables are ${peerVariables.join(', ')}`
    // A name can hold the rest of a line that lacks its equals sign.
    emitWarning(`optionsFromEnv() ignores the unknown variable ${/^\w+/.exec(name)}; ${advice}`)
  }
}
