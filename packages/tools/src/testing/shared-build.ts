/** The single package, built once for all jobs of a test run. */
import { execFile } from 'node:child_process'
import { cpSync, existsSync } from 'node:fs'
import { join } from 'node:path'
import { pathToFileURL } from 'node:url'
import { promisify } from 'node:util'
import { installSinglePackage } from '../built-program.ts'
import {
  type BuildOptions,
  buildSinglePackage,
  generatedFiles,
} from '../packaging/single-package.ts'

/** The environment in which processes of the tests import the package that is built in `cache`. */
export function envOfBuild(cache: string): NodeJS.ProcessEnv {
  const preload = new URL('../preload/built-package.js', import.meta.url)
  return {
    NODE_OPTIONS: `${process.env.NODE_OPTIONS ?? ''} --import=${preload}`,
    QUORATE_COMMAND: join(packageIn(cache), 'dist/single/cli/main.js'),
  }
}

/** Installs the package in `cache`, and fills the compile cache, which a killed process would not. */
export async function buildShared(
  cache: string,
  env: NodeJS.ProcessEnv,
  options: BuildOptions,
): Promise<void> {
  await installSinglePackage(cache, options)
  const imports = ['index.js', 'recipes/index.js'].map(
    (file) => `--import=${pathToFileURL(join(packageIn(cache), 'dist/single', file))}`,
  )
  await promisify(execFile)(process.execPath, [...imports, '--eval', '0'], { env })
}

/** Does what `buildSinglePackage` does, but copies the run's build if there is one. */
export async function copySinglePackage(folder: string): Promise<void> {
  const cache = process.env.QUORATE_TEST_CACHE
  if (cache === undefined || !existsSync(packageIn(cache))) return await buildSinglePackage(folder)
  for (const path of generatedFiles) {
    cpSync(join(packageIn(cache), path), join(folder, path), { recursive: true })
  }
}

function packageIn(cache: string): string {
  return join(cache, 'node_modules/quorate')
}
