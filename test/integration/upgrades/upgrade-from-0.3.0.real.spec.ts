/** Upgrades a running cluster from the real code of 0.3.0, one process at a time. */
import assert from 'node:assert/strict'
import { existsSync, mkdtempSync, rmSync } from 'node:fs'
import { tmpdir } from 'node:os'
import { join } from 'node:path'
import { bytes, createPeer, uniqueCluster } from '@quorate/test-support/peers'
import { PeerProcess } from '@quorate/test-support/processes/peer-process'
import { useRelease } from '@quorate/test-support/released'
import { until, within } from '@quorate/test-support/until'
import { testRollingUpgrades } from './rolling-upgrade-tests.ts'

describe('an upgrade from 0.3.0', function () {
  this.timeout(180_000)
  const release = useRelease('0.3.0')

  it('lets each release open the directory of the other after a kill, with every feature of 0.3.0', async () => {
    const directory = mkdtempSync(join(tmpdir(), 'quorate-upgrade-'))
    const options = {
      cluster: uniqueCluster('journal'),
      bootstrap: { expect: 1 },
      storage: { directory },
    }
    const processes: PeerProcess[] = []
    try {
      for (const [run, program] of [release.program(), undefined, release.program()].entries()) {
        const peer = await PeerProcess.start(options, [], program)
        processes.push(peer)
        await within('it is ready', peer.ask('ready'), 30_000)
        assert.equal(await peer.ask('features.enable', 'zookeeper-2'), true)
        for (let i = 0; i < 10; i++) await peer.ask('state.set', `/keys/${run}-${i}`, bytes('a'))
        const { names } = await peer.ask<{ names: string[] }>('state.children', '/keys')
        assert.deepEqual([peer.id, names.length], [processes[0]?.id, 10 * (run + 1)])
        await peer.kill()
      }
    } finally {
      await Promise.all(processes.map((one) => one.kill()))
      rmSync(directory, { recursive: true, force: true })
    }
  })

  for (const [feature, end] of [
    ['reserve', 'kill'],
    ['queue-replace', 'stop'],
  ] as const) {
    it(`makes 0.3.0 refuse a directory with the feature ${feature} after a ${end}`, async () => {
      const directory = mkdtempSync(join(tmpdir(), 'quorate-upgrade-'))
      const cluster = uniqueCluster('format')
      const options = { cluster, bootstrap: { expect: 1 }, storage: { directory } }
      const peer = await PeerProcess.start(options)
      let old: PeerProcess | undefined
      try {
        await within('it is ready', peer.ask('ready'), 30_000)
        assert.equal(await peer.ask('features.enable', feature), true)
        for (let i = 0; i < 10; i++) await peer.ask('state.set', `/keys/${i}`, bytes('a'))
        if (end === 'stop') await peer.ask('stop')
        await peer.kill()
        // Without direct I/O there is no journal.
        const format = existsSync(join(directory, 'store', 'journal')) ? 8 : 7
        old = new PeerProcess(options, [], release.program())
        const { code, message } = await until('it is refused', () => old?.refusal, 30_000)
        assert.equal(code, 'ERR_QUORATE_STORAGE')
        assert.match(message, new RegExp(`format ${format}`))
        await using again = await createPeer(options)
        await within('it is ready again', again.ready())
        assert.equal((await again.state.children('/keys')).names.length, 10)
      } finally {
        await Promise.all([peer.kill(), old?.kill()])
        rmSync(directory, { recursive: true, force: true })
      }
    })
  }

  it('enables the reserve of a full store only once 0.3.0 has left, and then keeps it out', async () => {
    const options = { cluster: uniqueCluster('reserve'), limits: { storeBytes: 2_000 } }
    await using peer = await createPeer({ ...options, bootstrap: { expect: 1 }, voters: 1 })
    await within('it is ready', peer.ready())
    const processes: PeerProcess[] = []
    const startOld = async () => {
      const old = await PeerProcess.start({ ...options, voters: 1 }, [], release.program())
      processes.push(old)
      await within('0.3.0 is ready', old.ask('ready'), 30_000)
      return old
    }
    const take = () => peer.state.create('/lock', bytes('a'), { ephemeral: true })
    try {
      const old = await startOld()
      await peer.state.set('/data', new Uint8Array(1_400))
      await assert.rejects(take(), { code: 'ERR_QUORATE_STORE_FULL' })
      assert.deepEqual(peer.inspect().features, [])
      await old.ask('stop')
      await until('it has left', () => peer.members.get(old.id)?.status === 'left')
      await take()
      assert.deepEqual(peer.inspect().features, ['reserve'])
      await assert.rejects(startOld(), { code: 'ERR_QUORATE_SETTINGS', message: /feature reserve/ })
    } finally {
      await Promise.all(processes.map((one) => one.kill()))
    }
  })

  it("changes to the timing 'datacenter' only once 0.3.0 has left, and then keeps it out", async () => {
    const options = { cluster: uniqueCluster('period'), voters: 1 }
    await using peer = await createPeer({ ...options, bootstrap: { expect: 1 } })
    await within('it is ready', peer.ready())
    const old = await PeerProcess.start({ ...options, name: 'old' }, [], release.program())
    let late: PeerProcess | undefined
    try {
      await within('0.3.0 is ready', old.ask('ready'), 30_000)
      await assert.rejects(peer.reconfigure({ timing: 'datacenter' }), {
        code: 'ERR_QUORATE_FEATURE_UNSUPPORTED',
        message: /upgrade, start or replace old$/,
        data: { feature: 'safety-period', peers: [old.id] },
      })
      assert.deepEqual(peer.inspect().features, [])
      await old.ask('stop')
      await until('it has left', () => peer.members.get(old.id)?.status === 'left')
      await peer.reconfigure({ timing: 'datacenter' })
      late = await PeerProcess.start(options, [], release.program())
      await assert.rejects(within('it is refused', late.ask('ready'), 30_000), {
        code: 'ERR_QUORATE_SETTINGS',
        message: /feature safety-period; upgrade/,
      })
    } finally {
      await Promise.all([old.kill(), late?.kill()])
    }
  })

  testRollingUpgrades(release)
})
