/** Checks a real peer's own options, process and machine. */
import { createHash } from 'node:crypto'
import { readFile, realpath } from 'node:fs/promises'
import { resolve } from 'node:path'
import { isMainThread } from 'node:worker_threads'
import { type Address, parseAddress } from '@quorate/kernel'
import { gracePeriodSeconds, isLoopback } from '@quorate/runtime'
import { readLineage } from '../env/ancestors.ts'
import { defaultDrainMs } from '../jobs/drain-options.ts'
import type { ResolvedOptions } from '../options/peer-options.ts'
import { didYouMean, nearestNames } from '../reporting/nearest-names.ts'
import { checkPlace } from './directory.ts'
import { judgeAncestors } from './signal-path.ts'
import { type Finding, riskTable } from './table.ts'

/** What the checks know besides the cluster. The test kit's peers have none, and so run no check. */
export interface SetUp {
  readonly accepted: readonly string[]
  readonly isDeployed: boolean
  readonly isReplica: boolean
  readonly hasAdopt: boolean
  readonly lacksHandler: () => boolean
  /** The functions below may reject, or never settle. */
  readonly readMachine: () => Promise<string | undefined>
  readonly checksAtStart: readonly (() => Promise<Finding[]>)[]
  readonly checkPod: (address: Address, stopped: AbortSignal) => Promise<Finding[]>
}

export function setUpOf(
  options: ResolvedOptions,
  isDeployed: boolean,
  lacksHandler: () => boolean,
): SetUp {
  const { env } = process
  const { cluster, storage, stopOnSignal, discovery } = options
  const { drainMs = defaultDrainMs } = typeof stopOnSignal === 'object' ? stopOnSignal : {}
  const judge = () => judgeAncestors(readLineage().slice(1), env, stopOnSignal ? drainMs : 0)
  // The application may change its folder later.
  const directory = storage && resolve(storage.directory)
  const realPath = (given: string) => realpath(given).catch(() => given)
  return {
    accepted: options.acceptRisks ?? [],
    isDeployed,
    isReplica: options.bootstrap !== undefined,
    hasAdopt: storage?.adopt === true,
    lacksHandler: () => isMainThread && lacksHandler(),
    readMachine: async () =>
      machineOf(cluster, await readFile('/proc/sys/kernel/random/boot_id', 'utf8')),
    checksAtStart: [
      async () => (directory ? await checkPlace(await realPath(directory)) : []),
      async () => (isMainThread ? judge() : []),
    ],
    checkPod: async (address, stopped) => {
      if (!stopOnSignal || discovery.kubernetes === undefined) return []
      const seconds = await gracePeriodSeconds(discovery.kubernetes, address, stopped)
      if (seconds === undefined || seconds * 1_000 >= drainMs) return []
      const fact = `the pod's grace period leaves ${seconds} s after any preStop sleep, which is below drainMs (${drainMs})`
      return [{ name: 'short-grace-period', fact }]
    },
  }
}

export function isBeyondLoopback(address: Address): boolean {
  return !isLoopback(parseAddress(address)?.host ?? '127.0.0.1')
}

/** A boot id has 122 random bits, so its hash does not reveal it. Containers share their host's. */
export function machineOf(cluster: string, bootId: string): string | undefined {
  // A sandbox may hide the file behind an empty one.
  if (!/^[\da-f-]{36}\n?$/.test(bootId)) return undefined
  return createHash('sha256').update(`${cluster}\n${bootId}`).digest('base64url').slice(0, 12)
}

/** A later release may know the name, so it is no error. */
export function unknownRiskWarnings(options: ResolvedOptions): string[] {
  const { acceptRisks = [] } = options
  const known = Object.keys(riskTable)
  return acceptRisks
    .filter((name) => !known.includes(name))
    .map((name) => {
      const advice = didYouMean(nearestNames(name, known)) ?? `the risks are ${known.join(', ')}`
      return `acceptRisks ignores the unknown risk ${JSON.stringify(name)}; ${advice}`
    })
}
