/**
 * The parts of `.ci/run --everything`. Each must take less than 45 minutes on two cores.
 * `.ci/install-programs` lists their programs, and this package's README says when to run which.
 */
import { type Job, matchesAny } from './jobs.ts'
import { kindOf } from './kinds.ts'

/** The first matching part has the file. `core` also has all quick kinds, and `quic` all jobs over QUIC. */
const patternsOf = {
  simulator: ['packages/simulator/**'],
  model: ['test/model/**'],
  recipes: ['packages/recipes/**', 'test/chaos/**'],
  releases: ['test/integration/upgrades/**'],
  network: ['test/{kubernetes,net}/**'],
  zookeeper: ['test/zookeeper/**'],
  platforms: [
    'test/{browser,examples,frameworks,monitoring,platforms}/**',
    'test/repo/packaging/**',
  ],
  quic: [],
  core: [
    'packages/**',
    'test/{application,deploy,endurance,integration}/**',
    'test/repo/{docs,tools}/**',
  ],
} as const satisfies Record<string, readonly string[]>

export type PartName = keyof typeof patternsOf
export const partNames = Object.keys(patternsOf) as PartName[]

export function partNameOf({
  files: [file = ''],
  transport,
}: Pick<Job, 'files' | 'transport'>): PartName {
  if (transport === 'quic') return 'quic'
  if (kindOf(file).isQuick) return 'core'
  const name = partNames.find((one) => matchesAny(file, patternsOf[one]))
  if (name !== undefined) return name
  throw new Error(
    `${file} belongs to no part; add its folder to packages/tools/src/testing/named-parts.ts`,
  )
}
