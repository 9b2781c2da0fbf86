/**
 * Makes the repository's tests and examples import the built package, whose libp2p differs from the
 * sources'. The test runner preloads this file through NODE_OPTIONS, so it reaches child processes.
 */
// npm may run on a Node.js that lacks `registerHooks`, and inherits this preload too.
import module from 'node:module'
import { join, sep } from 'node:path'
import { pathToFileURL } from 'node:url'
import { root } from '../root.js'

const cache = process.env.QUORATE_TEST_CACHE
const program = process.argv[1]
const importer = /^(test|examples|packages\/test-support)\//

// An application that a test has installed elsewhere runs without any hook.
if (cache !== undefined && (program === undefined || program.startsWith(root + sep))) {
  const repository = pathToFileURL(root + sep).href
  const besidePackage = pathToFileURL(join(cache, 'importer.js')).href
  module.registerHooks({
    resolve(specifier, context, nextResolve) {
      const name = specifier === '@quorate/recipes' ? 'quorate/recipes' : specifier
      const { parentURL = '' } = context
      const isRedirected =
        /^quorate($|\/)/.test(name) &&
        parentURL.startsWith(repository) &&
        importer.test(parentURL.slice(repository.length))
      return isRedirected
        ? nextResolve(name, { ...context, parentURL: besidePackage })
        : nextResolve(specifier, context)
    },
  })
}
