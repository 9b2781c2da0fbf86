/** One gVisor sandbox, whose processes share its own kernel and loopback network. */
import assert from 'node:assert/strict'
import { spawn } from 'node:child_process'
import { once } from 'node:events'
import { writeFileSync } from 'node:fs'
import { join } from 'node:path'
import { trackProcess } from '@quorate/test-support/leftovers'
import { until, within } from '@quorate/test-support/until'
import { runsc } from './programs.ts'
import { homeIn } from './project.ts'
import { patienceMs, type System } from './system.ts'

const id = 'quorate'

export async function startSandbox(project: string): Promise<System> {
  writeFileSync(join(project, 'config.json'), JSON.stringify(specificationOf(project)))
  // As an unprivileged user, runsc mounts its private root over the temporary directory. It writes
  // nothing there, and could not enter a private TMPDIR.
  const env = { PATH: process.env.PATH }
  const flags = [`--root=${join(project, 'runsc')}`, '--network=none', '--ignore-cgroups']
  const sandbox = trackProcess(spawn(runsc.file, [...flags, 'run', id], { cwd: project, env }))
  const closed = once(sandbox, 'close')
  let output = ''
  for (const stream of [sandbox.stdout, sandbox.stderr]) {
    stream?.on('data', (data: Buffer) => {
      output += data
    })
  }
  sandbox.stdin?.on('error', () => {}).write('running\n')
  await until('the sandbox runs', () => output !== '' || sandbox.exitCode !== null, patienceMs)
  assert.equal(output, 'running\n')
  return {
    project,
    runtime: [runsc.file, ...flags, 'exec', id, process.execPath],
    env,
    async stop(): Promise<void> {
      sandbox.stdin?.end()
      await within('the sandbox ends', closed, patienceMs)
    },
  }
}

/** An OCI configuration in which only the project is writable. */
function specificationOf(project: string): object {
  return {
    ociVersion: '1.0.0',
    root: { path: '/', readonly: true },
    mounts: [{ type: 'bind', source: project, destination: project, options: ['rbind', 'rw'] }],
    linux: { namespaces: [{ type: 'network' }] },
    process: {
      // The sandbox ends with `cat`, which ends with its input, even if this process is killed.
      args: ['cat'],
      cwd: project,
      env: Object.entries(homeIn(project)).map(([name, value]) => `${name}=${value}`),
      user: { uid: 0, gid: 0 },
    },
  }
}
