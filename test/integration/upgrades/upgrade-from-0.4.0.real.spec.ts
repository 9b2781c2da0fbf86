/** Upgrades a running cluster from the real code of 0.4.0, one process at a time. */
import assert from 'node:assert/strict'
import { existsSync, mkdtempSync, rmSync } from 'node:fs'
import { tmpdir } from 'node:os'
import { join } from 'node:path'
import { fileURLToPath } from 'node:url'
import { bytes, createPeer, text, uniqueCluster } from '@quorate/test-support/peers'
import { PeerProcess } from '@quorate/test-support/processes/peer-process'
import { useRelease } from '@quorate/test-support/released'
import { until, within } from '@quorate/test-support/until'
import { envOf, run, startScript } from '../command/run.ts'
import { testRollingUpgrades } from './rolling-upgrade-tests.ts'

describe('an upgrade from 0.4.0', function () {
  this.timeout(180_000)
  const release = useRelease('0.4.0')
  const processes: PeerProcess[] = []
  let directory: string

  beforeEach(() => {
    directory = mkdtempSync(join(tmpdir(), 'quorate-upgrade-'))
  })

  afterEach(async () => {
    await Promise.all(processes.splice(0).map((one) => one.kill()))
    rmSync(directory, { recursive: true, force: true })
  })

  for (const end of ['kill', 'stop']) {
    it(`lets each release open the directory of the other after a ${end}, with the features of 0.4.0`, async () => {
      const cluster = uniqueCluster('formats')
      const options = { cluster, bootstrap: { expect: 1 }, storage: { directory } }
      for (const [round, program] of [release.program(), undefined, release.program()].entries()) {
        const peer = await PeerProcess.start(options, [], program)
        processes.push(peer)
        await within('it is ready', peer.ask('ready'), 30_000)
        for (const feature of ['queue-replace', 'reserve', 'safety-period']) {
          assert.equal(await peer.ask('features.enable', feature), true)
        }
        await peer.ask('state.create', `/keys/ttl-${round}`, bytes('a'), { ttlMs: 3_600_000 })
        for (let i = 1; i < 10; i++) await peer.ask('state.set', `/keys/${round}-${i}`, bytes('a'))
        const { names } = await peer.ask<{ names: string[] }>('state.children', '/keys')
        assert.deepEqual([peer.id, names.length], [processes[0]?.id, 10 * (round + 1)])
        if (end === 'stop') await peer.ask('stop')
        await peer.kill()
      }
    })

    it(`makes 0.4.0 refuse a directory after a set with a lifetime and a ${end}`, async () => {
      const cluster = uniqueCluster('lifetime')
      const options = { cluster, bootstrap: { expect: 1 }, storage: { directory } }
      const peer = await PeerProcess.start(options)
      processes.push(peer)
      for (let i = 0; i < 10; i++) await peer.ask('state.set', '/a', bytes('a'), { ttlMs: 600_000 })
      if (end === 'stop') await peer.ask('stop')
      await peer.kill()
      // Without direct I/O there is no journal.
      const format = existsSync(join(directory, 'store', 'journal')) ? 10 : 9
      const old = new PeerProcess(options, [], release.program())
      processes.push(old)
      const { message } = await until('it is refused', () => old.refusal, 30_000)
      assert.match(message, new RegExp(`format ${format}`))
      await using again = await createPeer(options)
      assert.equal((await again.state.get('/a'))?.version, 10)
    })
  }

  it('refuses a set with a lifetime until 0.4.0 has left', async () => {
    const options = { cluster: uniqueCluster('lifetime'), voters: 1 }
    await using peer = await createPeer({ ...options, bootstrap: { expect: 1 } })
    const old = await PeerProcess.start(options, [], release.program())
    processes.push(old)
    await within('0.4.0 is ready', old.ask('ready'), 30_000)
    const register = () => peer.state.text.set('/a', 'a', { ephemeral: true })
    await assert.rejects(register(), {
      code: 'ERR_QUORATE_FEATURE_UNSUPPORTED',
      data: { feature: 'set-lifetime', peers: [old.id] },
    })
    assert.deepEqual(peer.inspect().features, [])
    await old.ask('stop')
    await until('it has left', () => peer.members.get(old.id)?.status === 'left')
    assert.equal((await register()).version, 1)
  })

  it('lets the command of each release restore a backup of the other', async () => {
    await using peer = await createPeer({
      cluster: uniqueCluster('backup'),
      bootstrap: { expect: 1 },
    })
    await within('it is ready', peer.ready())
    const env = { ...envOf(peer), OLD: fileURLToPath(release.command()) }
    const current = (command: string, file: string) => run(peer, command, file)
    const old = (command: string, file: string) =>
      startScript({ ...env, FILE: file }, `"$NODE" "$OLD" ${command} "$FILE"`).done
    for (const [writer, reader] of [
      [old, current],
      [current, old],
    ] as const) {
      const file = join(directory, writer.name)
      await peer.state.set('/a', bytes(file))
      const saved = await writer('backup', file)
      assert.equal(saved.code, 0, saved.stderr)
      await peer.state.delete('/a')
      const restored = await reader('restore', file)
      assert.equal(restored.code, 0, restored.stderr)
      assert.equal(text((await peer.state.get('/a'))?.value), file)
    }
  })

  testRollingUpgrades(release)
})
