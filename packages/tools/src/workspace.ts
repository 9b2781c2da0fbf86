/** Reads the workspace's manifests, so that no tool needs its own list of packages. */
import { globSync, readFileSync } from 'node:fs'
import { dirname, join, posix } from 'node:path'
import { root } from './root.js'

type Ranges = Readonly<Record<string, string>>

/** The built files of one entry in `exports`. */
export interface EntryPoint {
  readonly types: string
  readonly default: string
}

export interface Manifest {
  readonly name: string
  readonly version: string
  readonly description?: string
  readonly license?: string
  readonly private?: boolean
  readonly files: readonly string[]
  readonly exports?: Readonly<Record<string, string>>
  readonly imports?: Readonly<Record<string, string>>
  readonly scripts?: Readonly<Record<string, string>>
  readonly dependencies?: Ranges
  readonly optionalDependencies?: Ranges
  readonly peerDependencies?: Ranges
  readonly peerDependenciesMeta?: Readonly<Record<string, { readonly optional?: boolean }>>
  readonly devDependencies?: Ranges
  readonly publishConfig: {
    readonly access: string
    /** The package's commands. */
    readonly bin?: Readonly<Record<string, string>>
    /** A string names a file that is not built, such as `package.json`. */
    readonly exports: Readonly<Record<string, EntryPoint | string>>
    /** The package's private imports, such as the program of a worker thread. */
    readonly imports?: Readonly<Record<string, string>>
  }
}

export interface Package {
  /** Relative to the repository. */
  readonly path: string
  readonly manifest: Manifest
}

export function allPackages(checkout: string = root): Package[] {
  return globSync('packages/*/package.json', { cwd: checkout })
    .sort()
    .map((file) => ({ path: dirname(file), manifest: manifestIn(join(checkout, dirname(file))) }))
}

export function publicPackages(): Package[] {
  return allPackages().filter(({ manifest }) => manifest.private !== true)
}

/** The packages whose code reaches applications: the public ones, and the private ones inside them. */
export function shippedPackages(): Package[] {
  const inside = publicPackages().flatMap(privatePackagesIn)
  const paths = new Set(inside.map(({ path }) => path))
  return allPackages().filter(({ path, manifest }) => manifest.private !== true || paths.has(path))
}

/** The private packages that a package depends on, directly or through other private ones. */
export function privatePackagesIn(one: Package): Package[] {
  const candidates = allPackages().filter(({ manifest }) => manifest.private === true)
  const dependenciesOf = ({ manifest }: Package) =>
    candidates.filter((other) => other.manifest.name in (manifest.dependencies ?? {}))
  const reached = new Set(dependenciesOf(one))
  // Iterating over a set also visits what is added meanwhile.
  for (const found of reached) for (const next of dependenciesOf(found)) reached.add(next)
  return [...reached]
}

export function manifestIn(folder: string): Manifest {
  return JSON.parse(readFileSync(join(folder, 'package.json'), 'utf8')) as Manifest
}

/** The package's entry points by the specifier that imports them, such as `quorate/recipes`. */
export function entryPointsOf({ manifest }: Package): [specifier: string, entry: EntryPoint][] {
  const exports = manifest.private ? builtExportsOf(manifest) : manifest.publishConfig.exports
  return Object.entries(exports).flatMap(([subpath, entry]) =>
    typeof entry === 'string' ? [] : [[posix.join(manifest.name, subpath), entry]],
  )
}

/** A private package names only its sources, because it is never published alone. */
function builtExportsOf({ exports = {} }: Manifest): Record<string, EntryPoint | string> {
  const entries = Object.entries(exports).map(([subpath, source]) => {
    const built = source.replace(/^\.\/src\/(.+)\.ts$/, './dist/$1')
    return [subpath, { types: `${built}.d.ts`, default: `${built}.js` }]
  })
  return Object.fromEntries(entries)
}

/** The source of each JavaScript file that the manifest names, by its path in `dist` without `.js`. */
export function entrySourcesOf(one: Package): Record<string, string> {
  const { bin = {}, imports = {} } = one.manifest.publishConfig
  const nameOf = (file: string) => posix.relative('dist', file).replace(/\.js$/, '')
  const own = [...entryPointsOf(one).map(([, entry]) => entry.default), ...Object.values(bin)]
  return Object.fromEntries([
    ...own.map(nameOf).map((name) => [name, join(one.path, 'src', `${name}.ts`)]),
    ...Object.entries(imports).map(([name, file]) => [nameOf(file), sourceOfImport(name, one)]),
  ])
}

/** A private import, such as `#thread`, may belong to a private package inside this one. */
function sourceOfImport(name: string, one: Package): string {
  for (const { path, manifest } of [one, ...privatePackagesIn(one)]) {
    const source = manifest.imports?.[name]
    if (source !== undefined) return join(path, source)
  }
  throw new Error(`${one.path} publishes the import ${name}, but no package in it has its source`)
}

/** The libraries that may be missing at run time. They are loaded on demand, or by one entry point. */
export function optionalLibrariesOf(manifest: Manifest): string[] {
  const peers = Object.entries(manifest.peerDependenciesMeta ?? {})
  return [
    ...Object.keys(manifest.optionalDependencies ?? {}),
    ...peers.filter(([, { optional }]) => optional).map(([name]) => name),
  ]
}
