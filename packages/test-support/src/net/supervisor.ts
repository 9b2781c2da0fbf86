/** Runs mocha for a suite that creates network namespaces, and removes them however it ends. */
import { execFileSync, spawn } from 'node:child_process'
import { once } from 'node:events'
import process from 'node:process'
import { fileURLToPath } from 'node:url'
import { nameOfRun, removeAbandoned, removeNamespaces, runVariable } from './namespaces.ts'

export interface SupervisedSuite {
  /** The specs to run if the command line names none. */
  readonly files: string
  /** If true, mocha itself runs in a new network namespace. */
  readonly isIsolated?: boolean
  readonly env?: NodeJS.ProcessEnv
}

/** Passes this process's arguments to mocha, and returns the exit code. */
export async function superviseMocha(suite: SupervisedSuite): Promise<number> {
  await removeAbandoned()
  const run = nameOfRun(process.pid)
  const args = process.argv.slice(2)
  const files = args.some((arg) => arg.endsWith('.ts')) ? [] : [suite.files]
  const mocha = fileURLToPath(import.meta.resolve('mocha/bin/mocha.js'))
  if (suite.isIsolated) execFileSync('ip', ['netns', 'add', `${run}-tests`])
  const enter = suite.isIsolated ? ['ip', 'netns', 'exec', `${run}-tests`] : []
  const [command = '', ...words] = [...enter, process.execPath, mocha, '--exit', ...files, ...args]
  // A separate process group can be killed at once, and Ctrl-C reaches only this process. `--exit` is
  // needed because peers left by a failed test would keep mocha alive.
  const tests = spawn(command, words, {
    detached: true,
    env: { ...process.env, ...suite.env, [runVariable]: run },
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
      endGroup(tests.pid)
    })
  }
  const [code] = (await once(tests, 'exit')) as [number | null]
  endGroup(tests.pid)
  await removeNamespaces(run)
  return status ?? code ?? 1
}

function endGroup(pid: number | undefined): void {
  try {
    if (pid !== undefined) process.kill(-pid, 'SIGKILL')
  } catch {
    // The whole group has already exited.
  }
}
