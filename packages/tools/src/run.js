/**
 * Starts the root's scripts: `node run.js ARGUMENTS…` installs the dependencies if they are missing
 * or outdated, and then runs `node ARGUMENTS…` on the pinned Node.js. Without arguments it only
 * installs. It starts on the user's Node.js, so that the scripts work in a bare clone.
 *
 * QUORATE_NODE names another Node.js executable to run on, such as a Node.js 22.
 */
import { spawn } from 'node:child_process'
import { delimiter, dirname, resolve } from 'node:path'
import { installDependencies, pinnedNode } from './dependencies.js'

installDependencies({ forTests: true })

const args = process.argv.slice(2)
const { QUORATE_NODE: chosenNode, NODE_OPTIONS: nodeOptions = '', PATH: path = '' } = process.env
const node = chosenNode ? resolve(chosenNode) : pinnedNode
// Both variables also reach the processes that the program starts.
process.env.PATH = `${dirname(node)}${delimiter}${path}`
if (chosenNode) {
  process.env.NODE_OPTIONS = `${nodeOptions} --import=${new URL('preload/node-22.js', import.meta.url)}`
}

if (args.length > 0) {
  // Windows cannot replace a process, and Node.js 20 has no call for it.
  if (process.platform !== 'win32' && process.execve)
    process.execve(node, [node, ...args], process.env)
  else runAsChild()
}

/** Passes signals on to the program, and ends this process in the way that the program ended. */
function runAsChild() {
  const signals = /** @type {const} */ (['SIGINT', 'SIGTERM', 'SIGHUP'])
  for (const signal of signals) {
    process.on(signal, () => {
      // On Windows the console sends Ctrl-C to the program, and `kill` would skip its cleanup.
      if (process.platform !== 'win32') child.kill(signal)
    })
  }
  const child = spawn(node, args, { stdio: 'inherit' })
  child.on('exit', (code, signal) => {
    for (const one of signals) process.removeAllListeners(one)
    process.exitCode = code ?? 1
    if (signal !== null) process.kill(process.pid, signal)
  })
}
