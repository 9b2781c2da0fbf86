/** The option `runAs`: reads the variables, and fills in the defaults of a replica. */
import { isMainThread } from 'node:worker_threads'
import { given } from '../arguments/rules.ts'
import type { PeerOptions } from '../options/peer-options.ts'
import { whyDeployed } from './deployed.ts'
import { readVariables, requireHostForDiscovery } from './options-from-env.ts'
import type { Environment } from './variables.ts'

type Options = Partial<PeerOptions>
type Default = [value: Options, applies: (options: Options) => boolean]

/**
 * A replica's defaults. Each yields only where it cannot work, so that any other conflict gets its usual error.
 * docs/reference/options.md has the same table.
 */
const defaults: readonly Default[] = [
  [{ bootstrap: 'auto' }, (it) => it.voter !== false && hostOf(it) !== 'lan'],
  [{ stopOnSignal: true }, () => isMainThread],
  [{ worker: true }, (it) => it.timing === 'datacenter' && it.transport !== 'quic'],
]

/**
 * Returns the final options. The variables beat the code, and the code beats the defaults. An option
 * that is undefined counts as omitted, unless a variable has unset it. `resolveOptions` checks the rest.
 */
export function withRunAs(code: PeerOptions, env: Environment = process.env): PeerOptions {
  const role = code?.runAs
  if (role !== 'replica' && role !== 'script') return code
  const use = { script: role === 'script' }
  const set = { ...given(code), ...readVariables(env, use, code) } as PeerOptions
  // A variable that names single times keeps the code's preset, with its defaults.
  const facts = typeof set.timing === 'object' ? { ...set, timing: code.timing } : set
  const rows = defaults.filter(([, applies]) => role === 'replica' && applies(facts))
  const options = Object.assign({}, ...rows.map(([value]) => value), set)
  // A deployed replica gets one error for all that it lacks.
  const isToldLater = options.bootstrap !== undefined && whyDeployed(undefined, env) !== undefined
  if (!isToldLater) requireHostForDiscovery(env, options)
  return options
}

function hostOf({ listen }: Options): string {
  return typeof listen?.host === 'string' ? listen.host.trim() : '127.0.0.1'
}
