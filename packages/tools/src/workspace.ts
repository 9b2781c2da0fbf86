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

export function publicPackages(): Package[] {
  return globSync('packages/*/package.json', { cwd: root })
    .sort()
    .map((file) => ({ path: dirname(file), manifest: manifestIn(join(root, dirname(file))) }))
    .filter(({ manifest }) => manifest.private !== true)
}

export function manifestIn(folder: string): Manifest {
  return JSON.parse(readFileSync(join(folder, 'package.json'), 'utf8')) as Manifest
}

/** The package's entry points by the specifier that imports them, such as `quorate/recipes`. */
export function entryPointsOf({ manifest }: Package): [specifier: string, entry: EntryPoint][] {
  return Object.entries(manifest.publishConfig.exports).flatMap(([subpath, entry]) =>
    typeof entry === 'string' ? [] : [[posix.join(manifest.name, subpath), entry]],
  )
}

/** The source of each JavaScript file that the manifest names, by its path in `dist` without `.js`. */
export function entrySourcesOf(one: Package): Record<string, string> {
  const files = [
    ...entryPointsOf(one).map(([, entry]) => entry.default),
    ...Object.values(one.manifest.publishConfig.imports ?? {}),
    ...Object.values(one.manifest.publishConfig.bin ?? {}),
  ]
  const names = files.map((file) => posix.relative('dist', file).replace(/\.js$/, ''))
  return Object.fromEntries(names.map((name) => [name, join(one.path, 'src', `${name}.ts`)]))
}

/** The libraries that may be missing at run time. They have binaries and are loaded on demand. */
export function optionalLibrariesOf(manifest: Manifest): string[] {
  const peers = Object.entries(manifest.peerDependenciesMeta ?? {})
  return [
    ...Object.keys(manifest.optionalDependencies ?? {}),
    ...peers.filter(([, { optional }]) => optional).map(([name]) => name),
  ]
}
