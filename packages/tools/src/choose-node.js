/**
 * Picks the Node.js that runs the repository's scripts: the one in QUORATE_NODE, or else the pinned
 * one, or else the user's own. The pinned one needs a recent glibc on Linux, which Alpine lacks.
 */
import { spawnSync } from 'node:child_process'
import { delimiter, dirname, join, resolve } from 'node:path'
import { root } from './root.js'

/** The Node.js that the install provides. */
export const pinnedNode = join(
  root,
  'node_modules/node/bin',
  process.platform === 'win32' ? 'node.exe' : 'node',
)

const needed = 'Node.js 26 or newer, built with support for TypeScript'

/**
 * Whether this executable starts here, is new enough and runs TypeScript. Some distributions build
 * Node.js without the type stripper.
 *
 * @param {string} node
 */
export function canRunSources(node) {
  const probe =
    'process.exitCode = parseInt(process.versions.node) >= 26 && process.features.typescript ? 0 : 1'
  const env = { ...process.env, NODE_OPTIONS: '' }
  return spawnSync(node, ['--eval', probe], { env, stdio: 'ignore' }).status === 0
}

/**
 * Returns the executable. If there is none, prints `cause`, says what to install and exits the process.
 *
 * @param {string} [cause]
 */
export function requireNode(cause = '') {
  const named = process.env.QUORATE_NODE
  const node = (named ? [resolve(named)] : [pinnedNode, process.execPath]).find(canRunSources)
  if (node !== undefined) return node
  const problem = named
    ? `QUORATE_NODE names ${resolve(named)}, which cannot run the sources. Set it to the absolute path of ${needed}, or unset it.`
    : `The pinned Node.js is missing or does not run on this machine, and yours (${process.version}) cannot run the sources. Install ${needed}.`
  console.error(`${cause}${problem}`)
  process.exit(1)
}

/** Like `requireNode`, and puts that Node.js first on the PATH of child processes. */
export function useNode() {
  const node = requireNode()
  process.env.PATH = `${dirname(node)}${delimiter}${process.env.PATH ?? ''}`
  return node
}
