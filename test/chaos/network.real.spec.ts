/** The hosts of a chaos run are removed, however the process that created them ends. */
import assert from 'node:assert/strict'
import { type ChildProcess, fork } from 'node:child_process'
import { existsSync } from 'node:fs'
import { namespacesOf } from '@quorate/test-support/net/namespaces'
import { until } from '@quorate/test-support/until'

const program = new URL('fixtures/idle-hosts.ts', import.meta.url)

interface Hosts {
  readonly run: string
  readonly pids: readonly number[]
}

describe('the hosts of a chaos run', function () {
  this.timeout(60_000)

  /** Starts the fixture. Prints the reason and returns undefined if hosts are unavailable. */
  async function startHosts(): Promise<{ child: ChildProcess; hosts: Hosts } | undefined> {
    const child = fork(program, { stdio: ['ignore', 'pipe', 'inherit', 'ipc'] })
    let said = ''
    child.stdout?.on('data', (chunk) => {
      said += chunk
    })
    await until('the fixture reports', () => said.endsWith('\n'), 30_000)
    const reported = /the hosts stand: (.*)/.exec(said)?.[1]
    if (reported !== undefined) return { child, hosts: JSON.parse(reported) }
    console.log(`        ${said.trim()}`)
    // It may have ended by itself already.
    if (child.connected) child.disconnect()
    return undefined
  }

  async function nothingIsLeft({ run, pids }: Hosts): Promise<void> {
    await until('the namespaces are gone', () => namespacesOf(run).length === 0, 30_000)
    await until('its processes are gone', () => !pids.some((pid) => existsSync(`/proc/${pid}`)))
  }

  for (const [what, end] of [
    ['are removed', (child: ChildProcess) => child.send('remove')],
    ['are removed when their creator is killed', (child: ChildProcess) => child.kill('SIGKILL')],
  ] as const) {
    it(what, async function () {
      const one = await startHosts()
      if (one === undefined) return this.skip()
      const { child, hosts } = one
      assert.equal(namespacesOf(hosts.run).length, 3)
      end(child)
      await nothingIsLeft(hosts)
      await until('it has ended', () => child.exitCode !== null || child.signalCode !== null)
    })
  }
})
