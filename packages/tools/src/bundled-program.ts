/** Prepares a program that an example starts many times. From the sources, each start compiles a thousand modules. */
import { mkdtempSync, rmSync, writeFileSync } from 'node:fs'
import { tmpdir } from 'node:os'
import { join } from 'node:path'
import process from 'node:process'
import { fileURLToPath } from 'node:url'
import { stop } from 'esbuild'
import { bundle } from './packaging/bundle.ts'
import { root } from './root.js'
import { manifestIn, optionalLibrariesOf } from './workspace.ts'

/**
 * Bundles `source` and Quorate into a temporary directory, which is removed when this process exits.
 * The program cannot use `storage`, QUIC or `worker: true`; `installedProgram` supports those.
 *
 * @returns The path of the bundled program.
 */
export async function bundledProgram(source: URL): Promise<string> {
  const output = mkdtempSync(join(tmpdir(), 'quorate-example-'))
  process.once('exit', () => rmSync(output, { recursive: true, force: true }))
  const entryPoints = { program: fileURLToPath(source) }
  const optional = optionalLibrariesOf(manifestIn(root))
  await bundle({ root, entryPoints, output, external: [], optional })
  await stop()
  writeFileSync(join(output, 'package.json'), '{ "type": "module" }\n')
  return join(output, 'program.js')
}
