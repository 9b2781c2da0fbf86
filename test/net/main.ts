/**
 * Runs the tests on real hosts, in network namespaces:
 *
 *     npm run test:net -- [options of mocha] [files]     all of test/net when no file is given
 *     QUORATE_TRANSPORT=quic npm run test:net -- test/net/loss.spec.ts      links over QUIC
 *
 * It supervises mocha, and removes all of the run's processes and namespaces at the end, on SIGINT
 * and on SIGTERM. If it is killed itself, the next run cleans up. Exits with 2 if these tests
 * cannot run on this machine.
 */
import { spawn } from 'node:child_process'
import { once } from 'node:events'
import process from 'node:process'
import { fileURLToPath } from 'node:url'
import {
  nameOfRun,
  removeAbandoned,
  removeNamespaces,
  runVariable,
  unsupportedReason,
} from '@quorate/test-support/net/namespaces'

const unsupported = unsupportedReason()
if (unsupported !== undefined) {
  console.error(`npm run test:net cannot run here: ${unsupported}`)
  process.exit(2)
}

await removeAbandoned()
const run = nameOfRun(process.pid)
const args = process.argv.slice(2)
const files = args.some((arg) => arg.endsWith('.ts')) ? [] : ['test/net/*.spec.ts']
const mocha = fileURLToPath(import.meta.resolve('mocha/bin/mocha.js'))
// A separate process group can be killed at once, and Ctrl-C reaches only this process. `--exit` is
// needed because peers left by a failed test would keep mocha alive.
const tests = spawn(process.execPath, [mocha, '--exit', ...files, ...args], {
  detached: true,
  env: { ...process.env, [runVariable]: run },
  // The IPC channel lets the tests detect that this process is gone.
  stdio: ['ignore', 'inherit', 'inherit', 'ipc'],
})
let status: number | undefined
for (const [signal, number] of [
  ['SIGINT', 2],
  ['SIGTERM', 15],
] as const) {
  process.on(signal, () => {
    status ??= 128 + number
    endTests()
  })
}
const [code] = (await once(tests, 'exit')) as [number | null]
endTests()
await removeNamespaces(run)
process.exitCode = status ?? code ?? 1

function endTests(): void {
  try {
    process.kill(-(tests.pid ?? 0), 'SIGKILL')
  } catch {
    // The whole group has already exited.
  }
}
