/** Finds the worker thread's program and starts it, however the application was launched. */
import { fileURLToPath, pathToFileURL } from 'node:url'
import { Worker } from 'node:worker_threads'
import { optionError } from '@quorate/kernel'
import type { WorkerSettings } from '../messages.ts'

/**
 * Under sustained load, V8 grows a thread's young generation to its limit, by default 128 MB of
 * resident memory. This limit makes that 32 MB. The old generation keeps its default.
 */
const resourceLimits = { maxYoungGenerationSizeMb: 48 }

export function startThread(workerData: WorkerSettings): Worker {
  try {
    // The application's Node flags, such as a preloaded agent or server, must not apply to this
    // thread.
    const env = { ...process.env, NODE_OPTIONS: '' }
    const path = program()
    const execArgv = yarnFlags(path)
    const options = { workerData, name: 'quorate', execArgv, env, resourceLimits }
    // For `new Worker(path)`, Turbopack bundles every entry point, and fails without Socket.IO.
    return Reflect.construct(Worker, [path, options])
  } catch (error) {
    if (!(error instanceof DOMException) || error.name !== 'DataCloneError') throw error
    throw optionError('worker', true, `false with options that cannot be cloned: ${error.message}`)
  }
}

/**
 * Resolves the thread's entry point through package.json, which works for both the sources and the
 * build.
 */
function program(): string {
  // Given a literal, webpack would copy that one file, without the files that it imports.
  const specifier = ['#', 'thread'].join('')
  try {
    // A loader such as tsx may have converted this file to CommonJS. `node --eval` has a global
    // `module` too, so only the lack of `resolve` shows that.
    if (import.meta.resolve === undefined) return resolveFrom(module.filename, specifier)
    return fileURLToPath(import.meta.resolve(specifier))
  } catch {
    // A bundler has inlined this module without the thread's entry point.
    const rule =
      'false when quorate is bundled into the application, unless it is marked as an external package ' +
      "(Next.js: serverExternalPackages: ['quorate'])"
    throw optionError('worker', true, rule)
  }
}

/** With Yarn's Plug'n'Play, packages are zip files, which a thread reads only through Yarn's hooks. */
function yarnFlags(path: string): string[] {
  const modules = process.getBuiltinModule('module') as { findPnpApi?(of: string): unknown }
  if (!modules.findPnpApi?.(path)) return []
  const hooks = resolveFrom(path, 'pnpapi')
  const loader = pathToFileURL(hooks.replace(/\.c?js$/, '.loader.mjs')).href
  const quiet = '--disable-warning=ExperimentalWarning'
  return ['--require', hooks, '--experimental-loader', loader, quiet]
}

/** Bundlers would analyse an imported `createRequire`, and warn of its arguments. */
function resolveFrom(path: string, specifier: string): string {
  return process.getBuiltinModule('module').createRequire(path).resolve(specifier)
}
