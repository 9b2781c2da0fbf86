/** Every scenario, or list of them, that `regressions.ts` or a file in a subfolder exports. */
import { globSync } from 'node:fs'
import { join } from 'node:path'
import { pathToFileURL } from 'node:url'
import type { Scenario } from './scenario.ts'

const folder = import.meta.dirname
const files = ['regressions.ts', ...globSync('*/*.ts', { cwd: folder }).sort()]
const modules = await Promise.all(
  files.map((file) => import(pathToFileURL(join(folder, file)).href)),
)

export const scenarios: readonly Scenario[] = modules
  .flatMap((exports) => Object.values(exports).flat())
  .filter(
    (value): value is Scenario => typeof value === 'object' && value !== null && 'run' in value,
  )
