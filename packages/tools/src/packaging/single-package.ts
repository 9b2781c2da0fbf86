/**
 * Builds the single package: `quorate` with all `@quorate/*` packages and their libraries inside.
 *
 * The root `package.json` is its manifest, because a package manager that installs from a git URL
 * reads that file and packs the root. `npm pack` in the root gives the same files as a tarball.
 */
import { mkdtempSync, rmSync, writeFileSync } from 'node:fs'
import { tmpdir } from 'node:os'
import { dirname, join, posix, relative, sep } from 'node:path'
import { root } from '../root.js'
import {
  entryPointsOf,
  entrySourcesOf,
  manifestIn,
  optionalLibrariesOf,
  type Package,
  publicPackages,
} from '../workspace.ts'
import { bundle } from './bundle.ts'
import { compile, copyTypes } from './compile.ts'
import { writeNotices } from './notices.ts'
import { writeTracedFiles } from './traced-files.ts'

/** What `buildSinglePackage` writes. */
export const generatedFiles = ['dist/single', 'sbom.cdx.json', 'THIRD-PARTY-LICENSES'] as const

if (import.meta.main) await buildSinglePackage(root)

/** Writes the generated files that the root manifest names into `folder`. */
export async function buildSinglePackage(folder: string): Promise<void> {
  const manifest = manifestIn(root)
  const packages = publicPackages()
  const main = packages.find((one) => one.manifest.name === manifest.name)
  if (main === undefined) throw new Error(`no package in the workspace is named ${manifest.name}`)
  const output = join(folder, 'dist/single')
  rmSync(output, { recursive: true, force: true })
  const [libraries] = await Promise.all([
    bundle({
      root,
      entryPoints: entrySourcesOf(main),
      output,
      external: [],
      optional: optionalLibrariesOf(manifest),
    }),
    writeTypes(packages, (one) => (one === main ? output : join(output, one.path))),
  ])
  writeNotices(folder, manifest, libraries)
  // Node.js resolves `#name` imports in the nearest manifest.
  const imports = Object.entries(main.manifest.publishConfig.imports ?? {}).map(
    ([name, file]) => [name, `./${posix.relative('dist', file)}`] as const,
  )
  writeTracedFiles(output, [...imports.map(([, file]) => file), ...optionalLibrariesOf(manifest)])
  const scope = { type: 'module', imports: Object.fromEntries(imports) }
  writeFileSync(join(output, 'package.json'), `${JSON.stringify(scope, undefined, 2)}\n`)
}

/** Writes the declarations of all packages, with their imports of each other as relative paths. */
async function writeTypes(
  packages: readonly Package[],
  folderOf: (one: Package) => string,
): Promise<void> {
  const modules = new Map(
    packages.flatMap((one) =>
      entryPointsOf(one).map(([specifier, entry]) => [
        specifier,
        join(folderOf(one), posix.relative('dist', entry.default)),
      ]),
    ),
  )
  // Imports in the examples of doc comments stay as users write them.
  const codeLines = /^(?!\s*\/?\*).*$/gm
  const rewrite = (text: string, file: string) =>
    text.replace(codeLines, (line) =>
      line.replace(/(?<=(?:from |import[ (])['"])[^'"]+/g, (specifier) => {
        const module = modules.get(specifier)
        if (module === undefined) return specifier
        const path = relative(dirname(file), module).replaceAll(sep, '/')
        return path.startsWith('../') ? path : `./${path}`
      }),
    )
  const compiled = mkdtempSync(join(tmpdir(), 'quorate-types-'))
  try {
    await compile(
      compiled,
      packages.map(({ path }) => join(path, 'src')),
    )
    for (const one of packages) copyTypes(one, { compiled, to: folderOf(one), rewrite })
  } finally {
    rmSync(compiled, { recursive: true, force: true })
  }
}
