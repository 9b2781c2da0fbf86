/** Upgrades a running cluster from the real code of 0.1.0, one process at a time. */
import assert from 'node:assert/strict'
import { mkdtempSync, rmSync } from 'node:fs'
import { tmpdir } from 'node:os'
import { join } from 'node:path'
import { bytes, createPeer, text, uniqueCluster } from '@quorate/test-support/peers'
import { PeerProcess } from '@quorate/test-support/processes/peer-process'
import { useRelease } from '@quorate/test-support/released'
import { until, within } from '@quorate/test-support/until'
import type { Peer } from 'quorate'
import { RollingUpgrade, stores } from './rolling-upgrade.ts'

describe('an upgrade from 0.1.0', function () {
  this.timeout(180_000)
  const release = useRelease('0.1.0')
  const processes: PeerProcess[] = []

  afterEach(() => Promise.all(processes.splice(0).map((one) => one.kill())))

  it('leaves a directory that 0.1.0 opens until a feature is enabled', async () => {
    const directory = mkdtempSync(join(tmpdir(), 'quorate-upgrade-'))
    const options = {
      cluster: uniqueCluster('format'),
      bootstrap: { expect: 1 },
      storage: { directory },
    }
    const run = async (use: (peer: Peer) => Promise<unknown>) => {
      await using peer = await createPeer(options)
      await within('it is ready', peer.ready())
      await use(peer)
    }
    try {
      await run((peer) => peer.state.set('/a', bytes('a')))
      const back = await PeerProcess.start(options, [], release.program())
      processes.push(back)
      assert.equal(text((await back.ask<{ value: Uint8Array }>('state.get', '/a')).value), 'a')
      await back.stop()

      await run((peer) => peer.features.enable('recipes-2'))
      const refused = new PeerProcess(options, [], release.program())
      processes.push(refused)
      const { code, message } = await until('it is refused', () => refused.refusal, 30_000)
      assert.equal(code, 'ERR_QUORATE_STORAGE')
      assert.match(message, /format 4/)
    } finally {
      rmSync(directory, { recursive: true, force: true })
    }
  })

  it('keeps 0.1.0 out of a cluster whose store limit is above its highest', async () => {
    const options = { cluster: uniqueCluster('large-store'), transport: 'tcp' } as const
    const limits = { storeBytes: 640 * 2 ** 20 }
    await using peer = await createPeer({ ...options, limits, bootstrap: { expect: 1 } })
    await within('it is ready', peer.ready())
    const highest = { ...options, limits: { storeBytes: 512 * 2 ** 20 } }
    const old = await PeerProcess.start(highest, [], release.program())
    processes.push(old)
    await assert.rejects(within('it is refused', old.ask('ready'), 20_000), {
      code: 'ERR_QUORATE_SETTINGS',
      message: /storeBytes is 536870912 here and 671088640/,
    })
  })

  it("tells 0.1.0 that a cluster which began with the timing 'datacenter' needs a newer release", async () => {
    const cluster = uniqueCluster('period')
    await using peer = await createPeer({ cluster, bootstrap: { expect: 1 }, timing: 'datacenter' })
    await within('it is ready', peer.ready())
    const old = await PeerProcess.start({ cluster }, [], release.program())
    try {
      await assert.rejects(within('it is refused', old.ask('ready'), 20_000), {
        code: 'ERR_QUORATE_SETTINGS',
        message: /needs a newer release of quorate, because safety-period is enabled/,
      })
    } finally {
      await old.kill()
    }
  })

  for (const store of stores) {
    it(`${store} keeps every write and a held lock, and enables features only at the end`, async () => {
      await using cluster = await RollingUpgrade.start(release, { store, bootstrap: { expect: 3 } })
      const { client } = cluster
      await cluster.upgradeAll(async (leaving) => {
        assert.equal(await client.features.enable('recipes-2'), false)
        await assert.rejects(client.reconfigure({ timing: 'wan' }), {
          code: 'ERR_QUORATE_FEATURE_UNSUPPORTED',
          message: new RegExp(leaving.name),
        })
        await assert.rejects(client.recover({ acceptDataLoss: true, peer: leaving.id }), {
          data: { reason: 'too-old' },
        })
        assert.ok(!client.inspect().voters.includes(client.id), 'no leader promotes the observer')
      })
      assert.deepEqual(client.inspect().features, [])
      await until('the feature is enabled', () => client.features.enable('recipes-2'), 30_000)
      await cluster.assertNothingLost()

      const late = await cluster.add('late', release.program())
      await assert.rejects(within('it is refused', late.ask('ready'), 20_000), {
        code: 'ERR_QUORATE_SETTINGS',
        message: /needs a newer release of quorate, because recipes-2 is enabled/,
      })
      assert.equal(await late.ask('isLeader'), false)
      assert.deepEqual(await late.ask('stop'), { escaped: [] })
    })
  }
})
