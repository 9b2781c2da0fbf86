/**
 * Starts the root's scripts: `node run.js ARGUMENTS…` installs the dependencies if they are missing
 * or outdated, and then runs `node ARGUMENTS…` on the Node.js that `choose-node.js` picks. Without
 * arguments it only installs. It starts on the user's Node.js, so that the scripts work in a bare clone.
 */
import { spawn } from 'node:child_process'
import { useNode } from './choose-node.js'
import { installDependencies } from './dependencies.js'

installDependencies({ forTests: true })

const args = process.argv.slice(2)
const node = useNode()

if (args.length > 0) {
  // Windows cannot replace a process.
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
