/**
 * Builds every public package for publishing: its JavaScript with the libraries bundled, its types,
 * licences and `package.json`. The result is laid out as if installed in `DIR/node_modules`, with
 * links to the remaining dependencies.
 *
 *     npm run build -- [DIR]   default: `dist`; other files in DIR are left alone
 *
 * These packages import each other, and contain the private packages that they use.
 * `single-package.ts` builds `quorate` with all of them inside.
 */
import {
  cpSync,
  existsSync,
  mkdirSync,
  mkdtempSync,
  readdirSync,
  realpathSync,
  renameSync,
  rmSync,
  symlinkSync,
  writeFileSync,
} from 'node:fs'
import { dirname, join, resolve, sep } from 'node:path'
import { besideQuorate, publishedNames } from './packaging/beside-quorate.ts'
import { bundle, hasBinary } from './packaging/bundle.ts'
import { compile } from './packaging/compile.ts'
import { writeNotices } from './packaging/notices.ts'
import { copyTypes } from './packaging/types.ts'
import { root } from './root.js'
import {
  entrySourcesOf,
  type Manifest,
  optionalLibrariesOf,
  type Package,
  privatePackagesIn,
  publicPackages,
  shippedPackages,
} from './workspace.ts'

if (import.meta.main) {
  const directory = resolve(process.argv[2] ?? 'dist')
  const names = await build(directory)
  console.log(`Built ${names.join(', ')} in ${join(directory, 'node_modules')}.`)
}

/**
 * Returns the names of the built packages. `programs` are paths in the repository. They are
 * compiled to the same paths in `directory`, where they import the built packages as if those were
 * installed.
 */
export async function build(
  directory: string,
  programs: readonly string[] = [],
): Promise<readonly string[]> {
  const packages = publicPackages()
  mkdirSync(directory, { recursive: true })
  // Remove only earlier build output, because the folder may hold an application's sources.
  for (const made of new Set(packages.map(({ manifest }) => manifest.name.replace(/\/.*/, '')))) {
    rmSync(join(directory, 'node_modules', made), { recursive: true, force: true })
  }
  const output = mkdtempSync(join(directory, 'output-'))
  try {
    await compile(output, [...shippedPackages().map(({ path }) => join(path, 'src')), ...programs])
    await Promise.all(packages.map((one) => install(one, { directory, output, packages })))
    rmSync(join(output, 'packages'), { recursive: true })
    // Move the programs, and the repository files that they import, next to the packages.
    for (const name of readdirSync(output)) renameSync(join(output, name), join(directory, name))
  } finally {
    rmSync(output, { recursive: true, force: true })
  }
  const manifestFile = join(directory, 'package.json')
  // Under the root's manifest, Node.js would resolve `quorate` to the root, which has that name too.
  const isUnderRootManifest = resolve(directory).startsWith(root + sep) && !existsSync(manifestFile)
  if (programs.length > 0 || isUnderRootManifest) {
    writeFileSync(manifestFile, '{ "type": "module" }\n')
  }
  return packages.map(({ manifest }) => manifest.name)
}

interface Place {
  readonly directory: string
  readonly output: string
  readonly packages: readonly Package[]
}

async function install(one: Package, { directory, output, packages }: Place): Promise<void> {
  const inside = privatePackagesIn(one)
  // Only `quorate` contains the peer. Another package that uses the peer gets it from `quorate`.
  const isBeside = one.manifest.name !== 'quorate' && inside.length > 0
  const { path } = one
  const manifest = isBeside
    ? { ...one.manifest, peerDependencies: { quorate: 'workspace:*' } }
    : one.manifest
  const to = join(directory, 'node_modules', manifest.name)
  const dist = join(to, 'dist')
  const dependencies = remaining(isBeside ? [one] : [one, ...inside], packages)
  const external = Object.keys({
    ...dependencies,
    ...manifest.optionalDependencies,
    ...manifest.peerDependencies,
  })
  const libraries = await bundle({
    root,
    entryPoints: entrySourcesOf(one),
    output: dist,
    external,
    optional: optionalLibrariesOf(manifest),
    plugins: isBeside ? [besideQuorate(join(root, path))] : [],
  })
  const files = [...manifest.files, ...writeNotices(to, manifest, libraries)]
  copyTypes(one, { compiled: output, to: dist, inside, renamed: isBeside ? publishedNames : {} })
  for (const file of ['README.md', 'src']) {
    cpSync(join(root, path, file), join(to, file), { recursive: true })
  }
  for (const { path } of isBeside ? [] : inside) {
    cpSync(join(root, path, 'src'), join(to, 'src', path), { recursive: true })
  }
  cpSync(join(root, 'LICENSE'), join(to, 'LICENSE'))
  const published = publishedManifest({ ...manifest, files, dependencies }, packages)
  writeFileSync(join(to, 'package.json'), `${JSON.stringify(published, undefined, 2)}\n`)
  const own = new Set(packages.map((one) => one.manifest.name))
  for (const name of external) {
    const library = join(root, path, 'node_modules', name)
    if (own.has(name) || !existsSync(library)) continue
    const link = join(to, 'node_modules', name)
    mkdirSync(dirname(link), { recursive: true })
    // On Windows a junction needs no privilege, unlike a symbolic link. Other systems ignore the type.
    symlinkSync(realpathSync(library), link, 'junction')
  }
}

/** The dependencies of `parts` that are not bundled: our public packages, and binaries. */
function remaining(parts: readonly Package[], packages: readonly Package[]) {
  const isPublic = (name: string) => packages.some((one) => one.manifest.name === name)
  const entries = parts.flatMap(({ path, manifest }) =>
    Object.entries(manifest.dependencies ?? {}).filter(
      ([name]) => isPublic(name) || hasBinary(join(root, path, 'node_modules', name)),
    ),
  )
  return Object.fromEntries(entries.sort())
}

/** The manifest as a package manager writes it when publishing from a workspace, without tests. */
function publishedManifest(manifest: Manifest, packages: readonly Package[]): object {
  const { devDependencies: _, scripts: __, ...withoutTests } = manifest
  const { publishConfig, dependencies, peerDependencies, ...rest } = withoutTests
  const { access, ...fields } = publishConfig
  const versions = new Map(packages.map(({ manifest }) => [manifest.name, manifest.version]))
  const pinned = (ranges: Manifest['dependencies'] = {}) => {
    const pin = ([name, range]: [string, string]) => [
      name,
      range.startsWith('workspace:') ? `^${versions.get(name)}` : range,
    ]
    return Object.fromEntries(Object.entries(ranges).map(pin))
  }
  return {
    ...rest,
    ...fields,
    // Without this, a registry treats a scoped package as private.
    publishConfig: { access },
    dependencies: pinned(dependencies),
    peerDependencies: pinned(peerDependencies),
  }
}
