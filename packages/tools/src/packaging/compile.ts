/** Runs the TypeScript compiler for a build. */
import { execFile } from 'node:child_process'
import { rmSync, writeFileSync } from 'node:fs'
import { join } from 'node:path'
import { promisify } from 'node:util'
import { command } from '../command.ts'
import { root } from '../root.js'

/**
 * Compiles `sources`, which are paths in `checkout`, to the same paths in `output`. It checks no
 * types: `npm run check` does.
 */
export async function compile(
  output: string,
  sources: readonly string[],
  checkout: string = root,
): Promise<void> {
  const project = join(output, 'tsconfig.json')
  const compilerOptions = {
    noEmit: false,
    noCheck: true,
    declaration: true,
    // Internal exports may use the types of a library that applications do not install.
    stripInternal: true,
    rewriteRelativeImportExtensions: true,
    rootDir: checkout,
    outDir: output,
    types: ['node'],
    typeRoots: [join(root, 'node_modules/@types')],
  }
  const include = sources.map((source) => join(checkout, source))
  // The dashboard's page runs in a browser and exports nothing to applications.
  const exclude = ['packages/dashboard/src/page', '**/node_modules'].map((one) =>
    join(checkout, one),
  )
  const config = { extends: join(root, 'tsconfig.base.json'), compilerOptions, include, exclude }
  writeFileSync(project, JSON.stringify(config))
  await promisify(execFile)(...command('tsc', ['--project', project]))
  rmSync(project)
}
