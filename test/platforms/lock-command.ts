/** The tests of `quorate lock` on another runtime for Linux, against a peer in this process. */
import assert from 'node:assert/strict'
import { randomUUID } from 'node:crypto'
import { bootstrapPeers, stopAll, uniqueCluster } from '@quorate/test-support/peers'
import type { Peer } from 'quorate'
import { commandProgram } from './project.ts'
import type { Platform } from './suite.ts'
import { patienceMs, Script, withSecret } from './system.ts'

export function describeTheLockCommand(platform: Platform): void {
  describe('quorate lock', () => {
    const cluster = uniqueCluster('lock')
    const secret = randomUUID()
    let peer: Peer

    before(async () => {
      // The session outlasts the test, so that the watchdog's deadline ends no program.
      const options = { cluster, secret, timing: { sessionTimeoutMs: 600_000 } }
      peer = (await bootstrapPeers(1, options))[0] as Peer
    })
    after(() => stopAll([peer]))

    /** Resolves with the output and the exit code. `cat` ends only after every process of the program. */
    async function locked(name: string, ...program: string[]): Promise<string> {
      const line = `{ echo input | sh -c 'QUORATE=$$ exec "$@"' sh "$@"; echo $?; } | cat`
      const runtime = ['sh', '-c', line, 'sh', ...platform.system.runtime]
      const flags = [
        '-c',
        cluster,
        '--no-lan',
        '--seeds',
        peer.address,
        `--timeout=${patienceMs}ms`,
      ]
      const words = [commandProgram, ...flags, 'lock', name, '--', ...program]
      const script = new Script({ ...withSecret(platform.system, secret), runtime }, ...words)
      await script.ends()
      return script.stdout
    }

    it('passes on the input, the output and the exit code', async () => {
      assert.equal(await locked('a', 'sh', '-c', 'cat; exit 7'), 'input\n7\n')
      assert.equal(await locked('b', 'no-such-program'), '127\n')
    })

    it('ends the program when the command or its watchdog is killed', async () => {
      assert.equal(await locked('c', 'sh', '-c', 'kill -KILL $PPID; sleep 300'), '76\n')
      assert.equal(await locked('d', 'sh', '-c', 'kill -KILL $QUORATE; sleep 300'), '137\n')
    })
  })
}
