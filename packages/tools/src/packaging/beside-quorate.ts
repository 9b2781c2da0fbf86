/**
 * Builds a package that is installed beside `quorate`, as `@quorate/recipes` is. Its sources import
 * the private package `@quorate/peer`, whose public names `quorate` exports. The helpers
 * of `@quorate/peer/stateless` are copied into the bundle, so that it needs no other package.
 */
import { join, sep } from 'node:path'
import type { Plugin } from 'esbuild'

/** The published name of each private specifier. */
export const publishedNames: Readonly<Record<string, string>> = { '@quorate/peer': 'quorate' }

/** The helpers use only this file of the runtime, whose entry point would bring the network stack along. */
const syncFile = join(import.meta.dirname, '../../../runtime/src/storage/sync-file.ts')
/** Likewise for the cluster. */
const release = join(import.meta.dirname, '../../../cluster/src/reports/release.ts')

/** `folder` is the absolute path of the package that is built. */
export function besideQuorate(folder: string): Plugin {
  return {
    name: 'beside-quorate',
    setup(build) {
      build.onResolve({ filter: /^@quorate\// }, ({ path }) => {
        if (path === '@quorate/runtime') return { path: syncFile }
        if (path === '@quorate/cluster') return { path: release }
        const name = publishedNames[path]
        return name === undefined ? undefined : { path: name, external: true }
      })
      // Leave out every file of another package that the imported helpers do not use.
      build.onResolve({ filter: /^\.\.?\/.*\.ts$/ }, ({ path, importer, resolveDir }) =>
        importer.startsWith(folder + sep)
          ? undefined
          : { path: join(resolveDir, path), sideEffects: false },
      )
    },
  }
}
