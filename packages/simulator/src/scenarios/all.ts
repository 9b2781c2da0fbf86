/** Every scenario, or list of them, that `regressions.ts` or a file in a subfolder exports. */
import { globSync } from 'node:fs'
import { join, matchesGlob } from 'node:path'
import { pathToFileURL } from 'node:url'
import type { Scenario } from './scenario.ts'

const folder = import.meta.dirname
const files = ['regressions.ts', ...globSync('*/*.ts', { cwd: folder }).sort()]

export const scenarios: readonly Scenario[] = await scenariosIn(files)

/** Those about elections. CI runs each under both algorithms, and the others under one. */
export const electionScenarios: readonly Scenario[] = await scenariosIn(
  files.filter((file) =>
    matchesGlob(file, '{election/*,network/large-failover,voters/priorities}.ts'),
  ),
)

async function scenariosIn(some: readonly string[]): Promise<Scenario[]> {
  const modules = await Promise.all(
    some.map((file) => import(pathToFileURL(join(folder, file)).href)),
  )
  return modules
    .flatMap((exports) => Object.values(exports).flat())
    .filter(
      (value): value is Scenario => typeof value === 'object' && value !== null && 'run' in value,
    )
}
