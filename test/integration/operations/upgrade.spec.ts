/** Upgrades a running in-memory cluster from the first release, one process at a time. */
import assert from 'node:assert/strict'
import { mkdtempSync, rmSync } from 'node:fs'
import { tmpdir } from 'node:os'
import { join } from 'node:path'
import { lock } from '@quorate/recipes'
import { bytes, createPeer, text, uniqueCluster } from '@quorate/test-support/peers'
import { PeerProcess } from '@quorate/test-support/processes/peer-process'
import { buildRelease, type Released, whyNoRelease } from '@quorate/test-support/released'
import { until, within } from '@quorate/test-support/until'
import type { Peer } from 'quorate'

describe('an upgrade from the first release', function () {
  this.timeout(180_000)
  let release: Released | undefined
  const processes: PeerProcess[] = []

  before(function () {
    const reason = whyNoRelease()
    if (reason !== undefined) {
      console.log(`    skipped: ${reason}`)
      this.skip()
    }
    release = buildRelease()
  })

  after(async () => {
    await Promise.all(processes.map((one) => one.kill()))
    release?.remove()
  })

  it('leaves a directory that the first release opens until a feature is enabled', async () => {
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
      const back = await PeerProcess.start(options, [], release?.program)
      processes.push(back)
      assert.equal(text((await back.ask<{ value: Uint8Array }>('state.get', '/a')).value), 'a')
      await back.stop()

      await run((peer) => peer.features.enable('recipes-2'))
      const refused = new PeerProcess(options, [], release?.program)
      processes.push(refused)
      const { code, message } = await until('it is refused', () => refused.refusal, 30_000)
      assert.equal(code, 'ERR_QUORATE_STORAGE')
      assert.match(message, /format 4/)
    } finally {
      rmSync(directory, { recursive: true, force: true })
    }
  })

  it('keeps the first release out of a cluster whose store limit is above its highest', async () => {
    const options = { cluster: uniqueCluster('large-store'), transport: 'tcp' } as const
    const limits = { storeBytes: 640 * 2 ** 20 }
    await using peer = await createPeer({ ...options, limits, bootstrap: { expect: 1 } })
    await within('it is ready', peer.ready())
    const highest = { ...options, limits: { storeBytes: 512 * 2 ** 20 } }
    const old = await PeerProcess.start(highest, [], release?.program)
    processes.push(old)
    await assert.rejects(within('it is refused', old.ask('ready'), 20_000), {
      code: 'ERR_QUORATE_SETTINGS',
      message: /storeBytes is 536870912 here and 671088640/,
    })
  })

  it('keeps every write and a held lock, and enables features only at the end', async () => {
    const cluster = uniqueCluster('upgrade')
    const timing = { sessionTimeoutMs: 15_000 }
    const start = async (name: string, program?: URL, expect?: number) => {
      const bootstrap = expect === undefined ? undefined : { expect }
      const options = { cluster, name, timing, bootstrap, transport: 'tcp' } as const
      const started = await PeerProcess.start(options, [], program)
      processes.push(started)
      return started
    }
    const old = await Promise.all([1, 2, 3].map((i) => start(`old${i}`, release?.program, 3)))
    await within('they bootstrap', Promise.all(old.map((one) => one.ask('ready'))), 30_000)

    await using client = await createPeer({ cluster, voter: false, transport: 'tcp' })
    await within('the observer joins', client.ready(), 30_000)
    const held = await lock(client, 'upgrade').acquire()
    let written = 0
    let isWriting = true
    const writing = (async () => {
      for (; isWriting; written++) {
        await client.state.set(`/written/${written}`, bytes(`${written}`))
        await new Promise((resolve) => setTimeout(resolve, 10))
      }
    })()
    writing.catch(() => {})

    const fresh: PeerProcess[] = []
    for (const leaving of old) {
      const next = await start(`new${fresh.length + 1}`)
      fresh.push(next)
      await within('the new process is ready', next.ask('ready'), 40_000)
      assert.equal(await client.features.enable('recipes-2'), false)
      await assert.rejects(client.reconfigure({ timing: 'wan' }), {
        code: 'ERR_QUORATE_FEATURE_UNSUPPORTED',
        message: new RegExp(leaving.name),
      })
      await assert.rejects(client.recover({ acceptDataLoss: true, peer: leaving.id }), {
        data: { reason: 'too-old' },
      })
      assert.ok(!client.inspect().voters.includes(client.id), 'no leader promotes the observer')
      await within('the old process stops', leaving.ask('stop'), 40_000)
      const before = written
      await until('writes continue', () => written > before, 20_000)
    }
    assert.deepEqual(client.inspect().features, [])
    await until('the feature is enabled', () => client.features.enable('recipes-2'), 30_000)
    isWriting = false
    await writing

    assert.equal(held.isHeld, true)
    const last = fresh[2] as PeerProcess
    const { names } = await last.ask<{ names: string[] }>('state.children', '/written')
    assert.equal(names.length, written)
    const first = await last.ask<{ value: Uint8Array }>('state.get', '/written/0')
    assert.equal(text(first.value), '0')

    const late = await start('late', release?.program)
    await assert.rejects(within('it is refused', late.ask('ready'), 20_000), {
      code: 'ERR_QUORATE_SETTINGS',
      message: /needs a newer release of quorate, because recipes-2 is enabled/,
    })
    assert.equal(await late.ask('isLeader'), false)
    assert.deepEqual(await late.ask('stop'), { escaped: [] })
  })
})
