/** Parses the command line of the comparison benchmark. */
import { parseArgs } from 'node:util'

export const groups = [
  'writes',
  'ephemerals',
  'locks',
  'reads',
  'watches',
  'delay',
  'paced',
  'memory',
  'serve',
  'cold',
  'kill',
  'stop',
  'handover',
  'datacenter',
  'lan',
  'throws',
  'lifelines',
  'short',
] as const
export type Group = (typeof groups)[number]

const systemNames = ['quorate', 'gateway', 'ZooKeeper', 'etcd'] as const
export type SystemName = (typeof systemNames)[number]

/** The columns of the documentation's tables. `--headline` measures no other system. */
export const headlineSystems: readonly SystemName[] = ['quorate', 'ZooKeeper', 'etcd']

export interface Arguments {
  readonly mode: 'compare' | 'growth' | 'profile'
  readonly isQuick: boolean
  /** Whether to measure only the figures that the documentation shows. */
  readonly isHeadline: boolean
  /** Whether to save the samples in the repository. */
  readonly shouldWrite: boolean
  readonly repetitions: number
  readonly rows: ReadonlySet<Group>
  readonly systems: ReadonlySet<SystemName>
}

export const usage = `npm run bench -- [--quick] [--headline] [--repetitions N] [--rows A,B] [--systems A,B]
npm run bench -- --write [--headline] [--repetitions N]
npm run bench -- --growth | --profile [--quick]
rows: ${groups.join()}; systems: ${systemNames.join()}; repetitions from 1 to 99`

/** @throws Error that names the invalid argument. */
export function readArguments(args: readonly string[]): Arguments {
  const { values } = parseArgs({
    args: [...args],
    options: {
      quick: { type: 'boolean', default: false },
      headline: { type: 'boolean', default: false },
      growth: { type: 'boolean', default: false },
      profile: { type: 'boolean', default: false },
      write: { type: 'boolean', default: false },
      repetitions: { type: 'string' },
      rows: { type: 'string', default: groups.join() },
      systems: { type: 'string', default: systemNames.join() },
    },
  })
  const { quick: isQuick, headline: isHeadline, growth, profile, write: shouldWrite } = values
  if (growth && profile) throw new Error('pass either --growth or --profile, not both')
  const repetitions = Number(values.repetitions ?? (isQuick ? 1 : 3))
  if (!Number.isInteger(repetitions) || repetitions < 1 || repetitions > 99) {
    throw new Error(`--repetitions ${values.repetitions}: not a whole number from 1 to 99`)
  }
  const mode = growth ? 'growth' : profile ? 'profile' : 'compare'
  const rows = chosen('--rows', values.rows, groups)
  const systems = chosen('--systems', values.systems, systemNames)
  const hasEverything = rows.size === groups.length && systems.size === systemNames.length
  if (shouldWrite && (mode !== 'compare' || isQuick || !hasEverything)) {
    throw new Error(
      '--write saves only a full comparison; combine it only with --headline or --repetitions',
    )
  }
  if (isHeadline) {
    for (const name of systems) if (!headlineSystems.includes(name)) systems.delete(name)
  }
  return { mode, isQuick, isHeadline, shouldWrite, repetitions, rows, systems }
}

/** Parses a list with commas. @throws Error if a word is not one of `known`. */
export function chosen<T extends string>(name: string, list: string, known: readonly T[]): Set<T> {
  return new Set(
    list.split(',').map((word) => {
      const found = known.find((it) => it.toLowerCase() === word.toLowerCase())
      if (found === undefined) throw new Error(`${name} ${word}: expected one of ${known.join()}`)
      return found
    }),
  )
}
