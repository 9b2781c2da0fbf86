/**
 * Bundles an unpacked release, so that its processes strip no types and load a few files instead of
 * libp2p's seven hundred. Unlike the package's build, this edits no library.
 */
import { rmSync, writeFileSync } from 'node:fs'
import { join } from 'node:path'
import { build } from 'esbuild'
import { manifestIn } from '../workspace.ts'

/** The libraries that have binaries. */
const external = ['classic-level', '@chainsafe/libp2p-quic', 'esbuild']

/** The program of the worker thread. */
const thread = 'peer/src/worker/thread.ts'

/** CommonJS libraries `require` built-in modules. */
const defineRequire =
  "import { createRequire as requireFor } from 'node:module'; const require = requireFor(import.meta.url);"

/**
 * Replaces the sources in `folder` with `dist/NAME.js` for each entry point. The entry points share
 * their classes, and the folder can be moved afterwards. The dashboard cannot serve its page, which
 * it builds from the sources.
 *
 * @param entryPoints Paths below `folder/packages`, by name.
 */
export async function bundleRelease(
  folder: string,
  entryPoints: Readonly<Record<string, string>>,
): Promise<void> {
  const packages = join(folder, 'packages')
  const sources = Object.entries({ ...entryPoints, thread }).map(([name, path]) => ({
    in: join(packages, path),
    out: name,
  }))
  await build({
    absWorkingDir: folder,
    entryPoints: sources,
    outdir: 'dist',
    external,
    banner: { js: defineRequire },
    tsconfigRaw: { compilerOptions: { verbatimModuleSyntax: true } },
    bundle: true,
    splitting: true,
    format: 'esm',
    platform: 'node',
    target: 'node26',
    logLevel: 'error',
  })
  // A peer finds its worker thread through this manifest. `--version` reads it too.
  const { version } = manifestIn(join(packages, 'quorate'))
  const manifest = { version, type: 'module', imports: { '#thread': './dist/thread.js' } }
  writeFileSync(join(folder, 'package.json'), JSON.stringify(manifest))
  for (const path of ['node_modules/quorate', 'node_modules/@quorate', 'packages']) {
    rmSync(join(folder, path), { recursive: true })
  }
}
