/**
 * TypeScript programs that compile against a release. A function can keep its name and its calls, and
 * still break the types that programs derive from it. Never edit a program to make a test pass.
 */
import type { Version } from '@quorate/test-support/released'

/** The function's entry point, its name, its parameters and its result. `Q` is that entry point. */
type Signature = readonly [entryPoint: string, name: string, parameters: string, result: string]

const recipes = '@quorate/recipes'

/** The main functions, under the first release that has this signature. */
const signatures: Partial<Record<Version, readonly Signature[]>> = {
  '0.1.0': [
    ['quorate', 'createPeer', 'Q.PeerOptions', 'Promise<Peer>'],
    [recipes, 'barrier', 'Q.RecipePeer, string', 'Q.Barrier'],
    [recipes, 'counter', 'Q.KeyPeer, string, Q.CounterOptions?', 'Q.Counter'],
    [recipes, 'fencedUpdate', 'Q.FencedUpdate', 'Q.Statement'],
    [recipes, 'leaderElection', 'Q.RecipePeer, string', 'Q.LeaderElection'],
    [recipes, 'readWriteLock', 'Q.RecipePeer, string', 'Q.ReadWriteLock'],
    [recipes, 'scheduler', 'Q.KeyPeer, string, Q.SchedulerOptions', 'Q.Scheduler'],
    [recipes, 'semaphore', 'Q.RecipePeer, string, Q.SemaphoreOptions', 'Q.Semaphore'],
  ],
  '0.2.0': [
    ['quorate/dashboard', 'createDashboard', 'Peer, Q.DashboardOptions?', 'Q.Dashboard'],
    ['quorate/metrics', 'healthChecks', 'Peer, Q.HealthOptions?', 'Q.HealthChecks'],
    ['quorate/metrics', 'prometheusMetrics', 'Peer, Q.PrometheusOptions?', 'Q.PrometheusMetrics'],
    ['quorate/testing', 'createTestCluster', 'Q.TestClusterOptions?', 'Promise<Q.TestCluster>'],
    [
      'quorate/zookeeper',
      'serveZooKeeper',
      'Peer, Q.ZooKeeperOptions?',
      'Promise<Q.ZooKeeperGateway>',
    ],
  ],
  '0.3.0': [
    ['quorate', 'sharedPeer', 'Q.PeerOptions', 'Promise<Peer>'],
    ['quorate/recipes', 'shards', 'Q.KeyPeer, string, Q.ShardsOptions', 'Q.Shards'],
  ],
  '0.4.0': [
    ['quorate/recipes', 'rateLimiter', 'Q.KeyPeer, string, Q.RateLimiterOptions', 'Q.RateLimiter'],
  ],
  '0.8.0': [
    ['quorate', 'optionsFromEnv', 'Readonly<NodeJS.ProcessEnv>?', 'Partial<Q.PeerOptions>'],
    ['quorate/socket.io', 'createAdapter', 'Peer, Q.AdapterOptions?', '(namespace: any) => any'],
  ],
}

/** What wrappers, fakes and containers do with any function. */
function derivedTypes([entryPoint, name, parameters, result]: Signature): string {
  return `import type { Peer } from 'quorate'
import * as Q from ${JSON.stringify(entryPoint)}
const f = Q.${name}
type Given = [${parameters}]
declare const given: Given
declare const derived: Parameters<typeof f>
declare const fake: (...args: Given) => ${result}
declare function traced<A extends unknown[], R>(inner: (...args: A) => R): (...args: A) => R

export const written: Parameters<typeof f> = given
export const read: Given = derived
export const writtenResult: ReturnType<typeof f> = fake(...given)
export const readResult: ${result} = null as unknown as ReturnType<typeof f>
export const asValue: typeof fake = f
export const injected: typeof f = fake
export const inferredFake: typeof f = (first) => fake(first, ...rest)
export const wrapper: typeof fake = (...args: Parameters<typeof f>) => f(...args)
export const decorated: typeof fake = traced(f)
export const applied: ${result} = f.apply(undefined, given)
declare const rest: Given extends [unknown?, ...infer Rest] ? Rest : never`
}

/** The same program for each function that starts a peer. */
function starting(names: readonly string[], body: string): Record<string, string> {
  const imports = (name: string) =>
    `import { ${name} as start, type Peer, type PeerOptions } from 'quorate'`
  return Object.fromEntries(names.map((name) => [`${name}-options`, `${imports(name)}\n${body}`]))
}

const ownOptions = `type Options = Parameters<typeof start>[0]
export interface Config extends Options { port: number }
export const named = (options: Options): string => options.cluster
export const withDefaults = (more: Omit<Options, 'cluster'>) => start({ cluster: 'a', ...more })
export const generic = <T extends PeerOptions>(options: T) => start(options)
export const several: Promise<Peer>[] = [{ cluster: 'a' }, { cluster: 'b' }].map(start)
export const wrapped: typeof start = (options) => start({ ...options, name: options.cluster.trim() })
export const forwarded: typeof start = (...args) => start(...args)
declare function traced<A extends unknown[], R>(inner: (...args: A) => R): (...args: A) => R
export const inferred = traced(start)
// @ts-expect-error The option is misspelt.
start({ cluster: 'a', secrt: 'b' })
// @ts-expect-error The cluster is missing.
start({ name: 'a' })
// @ts-expect-error The cluster is missing.
export const nameless = [{ name: 'a' }].map(start)`

const optionsOfEnv = `import { optionsFromEnv } from 'quorate'
const env = optionsFromEnv(process.env, { script: true })
declare const either: typeof env | PeerOptions
start(optionsFromEnv(process.env, { script: true }))
start({ cluster: 'a', ...optionsFromEnv(process.env, { required: true }) })
start({ cluster: 'a', ...env })
start({ ...env, name: 'a' })
start(either)
export const later: Promise<Peer> = Promise.resolve(env).then(start)
const asValue: (options: typeof env) => Promise<Peer> = start
export const forwarded: typeof start = (options) => start(options)
export const reader: typeof optionsFromEnv = () => env
start({
  ...env,
  logger: {
    debug() {},
    info() {},
    warn: (_, message) => message.trim(),
    // @ts-expect-error The message has its type, and is not \`any\`.
    error: (_, message) => message.toFixed(),
  },
})
// @ts-expect-error The option is misspelt.
start({ ...env, secrt: 'b' })
// @ts-expect-error The option is misspelt.
start({ cluster: 'a', ...env, secrt: 'b' })
// @ts-expect-error The field is misspelt.
start({ ...env, listen: { host: 'a', prot: 1 } })
// @ts-expect-error The field is misspelt.
optionsFromEnv(process.env, { requird: true })
// @ts-expect-error Only the result for a second argument is accepted alone.
start(optionsFromEnv())`

/** Programs for what `derivedTypes` cannot say, such as overloads and type parameters. */
const written: Partial<Record<Version, Record<string, string>>> = {
  '0.1.0': {
    ...starting(['createPeer'], ownOptions),
    statements: `import { DatabaseSync, type SQLInputValue } from 'node:sqlite'
import { type FencedUpdate, fencedUpdate, type Statement } from '@quorate/recipes'
declare const update: FencedUpdate
declare const frozen: readonly unknown[]
const { text, values } = fencedUpdate(update)
new DatabaseSync('').prepare(text).run(...(values as SQLInputValue[]))
export const texts: string[] = values.map((value) => String(value))
export const copies: [unknown[], readonly unknown[]] = [[...values], values]
export const own: Statement = { text, values: frozen }
export const derived: ReturnType<typeof fencedUpdate> = { text, values: frozen }
export const field: Statement['values'] = frozen
export interface Named extends Statement { readonly name: string }
export let changed = fencedUpdate(update)
changed = own
export const list = [fencedUpdate(update)]
list.push(own, ...[update].map(fencedUpdate))`,
  },
  '0.2.0': {
    lock: `import { type KeyPeer, type Lock, lock, type RecipePeer } from 'quorate/recipes'
declare const peer: KeyPeer
export const written: Parameters<typeof lock>[] = [[peer, 'a'], [peer, ['a', 'b']]]
export const read: [KeyPeer, string | readonly string[]] | undefined = written[0]
export const result: Lock = null as unknown as ReturnType<typeof lock>
export const asValue: (peer: RecipePeer, name: string) => Lock = lock
export const injected: typeof lock = () => result`,
  },
  '0.3.0': {
    ...starting(['sharedPeer'], ownOptions),
    queue: `import { type KeyPeer, queue, type QueueOptions, type WorkQueue } from 'quorate/recipes'
declare const given: [KeyPeer, string, QueueOptions?]
export const written: Parameters<typeof queue> = given
export const read: typeof given = written
export const mails: ReturnType<typeof queue<{ to: string }>> = queue<{ to: string }>(...given)
export const asValue: (...args: typeof given) => WorkQueue = queue
export const wrapped: typeof queue = (peer, name) => queue(peer, name.trim())`,
  },
  '0.8.0': {
    'optionsFromEnv-values': `import { optionsFromEnv, sharedPeer } from 'quorate'
export const none: ReturnType<typeof optionsFromEnv> = {}
export const wrapped: typeof optionsFromEnv = (env) => ({ ...optionsFromEnv(env), name: env?.HOST })
sharedPeer({ cluster: 'a', ...optionsFromEnv(), ...[process.env].map(optionsFromEnv)[0] })`,
  },
  '0.9.0': starting(['createPeer', 'sharedPeer'], optionsOfEnv),
}

/** Returns the source of each program, by its name. */
export function programsOf(version: Version): Record<string, string> {
  const derived = (signatures[version] ?? []).map((one) => [one[1], derivedTypes(one)])
  return { ...Object.fromEntries(derived), ...written[version] }
}
