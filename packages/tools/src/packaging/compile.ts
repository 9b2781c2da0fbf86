/** Runs the TypeScript compiler for a build, and collects the declarations that it emits. */
import { execFile } from 'node:child_process'
import { globSync, mkdirSync, readFileSync, rmSync, writeFileSync } from 'node:fs'
import { dirname, join } from 'node:path'
import { promisify } from 'node:util'
import { command } from '../command.ts'
import { root } from '../root.js'
import type { Package } from '../workspace.ts'

/**
 * Compiles `sources`, which are paths in the repository, to the same paths in `output`. It checks no
 * types: `npm run check` does.
 */
export async function compile(output: string, sources: readonly string[]): Promise<void> {
  const project = join(output, 'tsconfig.json')
  const compilerOptions = {
    noEmit: false,
    noCheck: true,
    declaration: true,
    // Internal exports may use the types of a library that applications do not install.
    stripInternal: true,
    rewriteRelativeImportExtensions: true,
    rootDir: root,
    outDir: output,
    types: ['node'],
    typeRoots: [join(root, 'node_modules/@types')],
  }
  const include = sources.map((source) => join(root, source))
  // The dashboard's page runs in a browser and exports nothing to applications.
  const exclude = [join(root, 'packages/quorate/src/dashboard/page'), join(root, '**/node_modules')]
  const config = { extends: join(root, 'tsconfig.base.json'), compilerOptions, include, exclude }
  writeFileSync(project, JSON.stringify(config))
  await promisify(execFile)(...command('tsc', ['--project', project]))
  rmSync(project)
}

export interface TypesCopy {
  /** The `output` of `compile`. */
  readonly compiled: string
  readonly to: string
  /** Changes a declaration's text; `file` is where it is written. */
  readonly rewrite?: (text: string, file: string) => string
}

export function copyTypes({ path }: Package, { compiled, to, rewrite }: TypesCopy): void {
  // The declarations of generated protobuf code are committed beside it.
  for (const from of [join(compiled, path, 'src'), join(root, path, 'src')]) {
    for (const name of globSync('**/*.d.ts', { cwd: from })) {
      const file = join(to, name)
      const text = readFileSync(join(from, name), 'utf8')
      mkdirSync(dirname(file), { recursive: true })
      writeFileSync(file, rewrite?.(text, file) ?? text)
    }
  }
}
