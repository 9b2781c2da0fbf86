/**
 * Bundles each entry point of a package, with all its imports and libraries, into one file. Loading
 * a module costs about 0.7 ms and 40 kB, and libp2p has seven hundred. Dynamic imports, and code
 * that several entry points share, get files of their own.
 *
 * Quorate's packages import each other, so that an application has each class once. Names are kept,
 * apart from a digit added on a clash, and comments name the source file of the lines below them.
 * Stack traces are therefore readable without source maps. Minifying would save 4% of the loading.
 */
import { existsSync, mkdirSync, readFileSync, writeFileSync } from 'node:fs'
import { isBuiltin } from 'node:module'
import { dirname, join, relative, sep } from 'node:path'
import { build, type Metafile, type Plugin } from 'esbuild'
import { hiddenFromBundlers, loadableEverywhere } from './dynamic-imports.ts'
import { embeddedPage } from './embedded-page.ts'
import { editedLibraries, neverCalled, requireAllTrimmed } from './trimmed-libraries.ts'

const runtime = join(import.meta.dirname, '../../../runtime/src')

/** Makes the libraries use real time when an application's tests install fake timers. */
const libraryGlobals = join(runtime, 'time/library-globals.ts')

export interface Bundling {
  /** The directory that the paths in the bundle's comments are relative to. */
  readonly root: string
  /** Keyed by the path in `output`, without its extension. */
  readonly entryPoints: Readonly<Record<string, string>>
  readonly output: string
  /** The packages that stay imports. */
  readonly external: readonly string[]
  /** The packages that are loaded on demand and may be missing. They stay imports as well. */
  readonly optional?: readonly string[]
  readonly plugins?: readonly Plugin[]
}

/** Returns the folders of the libraries that were bundled. */
export async function bundle(bundling: Bundling): Promise<readonly string[]> {
  const { root, entryPoints, output, external, optional = [], plugins = [] } = bundling
  const hasRuntime =
    !external.includes('@quorate/runtime') &&
    Object.values(entryPoints).some((path) => /packages.(runtime|quorate).src/.test(path))
  const pageFiles: string[] = []
  const { outputFiles, metafile } = await build({
    absWorkingDir: root,
    entryPoints,
    outdir: output,
    external: [...external, ...optional],
    plugins: [
      ...plugins,
      importBuiltins,
      editedLibraries,
      undivided,
      recipesInternals,
      embeddedPage((files) => pageFiles.push(...files)),
    ],
    alias: neverCalled,
    inject: hasRuntime ? [libraryGlobals] : [],
    bundle: true,
    splitting: true,
    format: 'esm',
    platform: 'node',
    target: 'node26',
    // Node 22 parses every module before it runs the check of its version, and lacks this syntax.
    supported: { using: false },
    metafile: true,
    write: false,
    logLevel: 'warning',
  })
  if (hasRuntime) requireAllTrimmed(metafile)
  for (const { path, text } of outputFiles) {
    mkdirSync(dirname(path), { recursive: true })
    writeFileSync(path, inAscii(loadableEverywhere(hiddenFromBundlers(text, optional))), {
      mode: text.startsWith('#!') ? 0o755 : 0o644,
    })
  }
  const inPage = pageFiles.map((file) => relative(root, file).replaceAll(sep, '/'))
  return librariesOf([...filesIn(metafile), ...inPage]).map((library) => join(root, library))
}

/**
 * Turns a CommonJS library's `require` of a built-in module into an `import`. The usual alternative,
 * `createRequire(import.meta.url)`, throws when an application is bundled as CommonJS.
 */
const importBuiltins: Plugin = {
  name: 'import-builtins',
  setup(build) {
    const namespace = 'builtin'
    build.onResolve({ filter: /^[\w:/]+$/ }, ({ path, kind }) =>
      kind === 'require-call' && isBuiltin(path) ? { path, namespace } : undefined,
    )
    build.onLoad({ filter: /./, namespace }, ({ path }) => ({
      // An import of `process` reads all its getters, and under Jest `stdin` then stays open.
      contents: /^(node:)?process$/.test(path)
        ? 'module.exports = globalThis.process'
        : `import builtin from '${path}'\nmodule.exports = builtin`,
    }))
  },
}

/** Entry points, each with a module that it loads whole. Most processes have loaded that module anyway. */
const loadedWith: readonly (readonly [entry: RegExp, specifier: string])[] = [
  [/packages.(cli|dashboard|gateway|metrics|socket-io|testing).src.index\.ts$/, '@quorate/peer'],
  [/quorate.src.(membership|election|replicated-state|kernel).index\.ts$/, '@quorate/cluster'],
  [/peer.src.host.gateway.server\.ts$/, '../../index.ts'],
  [/(runtime.src.open-socket-ports\.ts|encoding-lite\.js)$/, join(runtime, 'index.ts')],
  [/uint8arrays.dist.src.concat\.node\.js$/, './to-string.node.js'],
  [/runtime.src.*\b(open-disk|pubsub|lan-discovery)\.ts$/, join(runtime, 'open-socket-ports.ts')],
]

/**
 * esbuild makes a file for each combination of entry points that share code, and every application
 * would load them all. An entry point that imports the whole of a module does not divide it.
 */
const undivided: Plugin = {
  name: 'undivided',
  setup(build) {
    for (const [filter, specifier] of loadedWith) {
      if (build.initialOptions.external?.includes(specifier)) continue
      build.onLoad({ filter }, ({ path }) => ({
        contents: `${readFileSync(path, 'utf8')}\nimport ${JSON.stringify(specifier)}`,
        loader: 'ts',
      }))
    }
  },
}

/** The published `@quorate/recipes` lacks this entry, so it is bundled even where the rest stays an import. */
const recipesInternals: Plugin = {
  name: 'recipes-internals',
  setup(build) {
    const path = join(import.meta.dirname, '../../../recipes/src/internal.ts')
    build.onResolve({ filter: /^@quorate\/recipes\/internal$/ }, () => ({ path }))
  },
}

/**
 * One non-ASCII character makes V8 store the whole source with two bytes per character. Only
 * comments have any.
 */
function inAscii(text: string): string {
  return text.replace(/^ *(\*|\/\*|\/\/).*$/gm, (comment) => comment.replace(/[^\0-\x7f]/g, '?'))
}

function filesIn({ outputs }: Metafile): string[] {
  const files = Object.values(outputs).flatMap(({ inputs }) => Object.entries(inputs))
  return files.filter(([, { bytesInOutput }]) => bytesInOutput > 0).map(([file]) => file)
}

function librariesOf(files: readonly string[]): string[] {
  const libraries = files.map((file) => /^.*node_modules\/(@[^/]+\/)?[^/]+/.exec(file)?.[0])
  return [...new Set(libraries.filter((library) => library !== undefined))]
}

/** Whether the library includes a native binary, which cannot be bundled into JavaScript. */
export function hasBinary(library: string): boolean {
  return existsSync(join(library, 'binding.gyp'))
}
