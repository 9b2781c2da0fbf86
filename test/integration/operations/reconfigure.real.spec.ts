/** Observers, features, and changes of timing and limits in a running cluster. */
import assert from 'node:assert/strict'
import { mkdtempSync, rmSync } from 'node:fs'
import { tmpdir } from 'node:os'
import { join } from 'node:path'
import { lock } from '@quorate/recipes'
import {
  bootstrapPeers,
  bytes,
  createPeer,
  stopAll,
  uniqueCluster,
} from '@quorate/test-support/peers'
import { until, within } from '@quorate/test-support/until'
import type { Peer, PeerOptions } from 'quorate'

describe('the settings of a running cluster', function () {
  this.timeout(60_000)
  const ignore = () => {}
  let cluster: string
  let root: string
  let peers: Peer[]
  let warnings: string[]
  const logger = {
    debug: ignore,
    info: ignore,
    error: ignore,
    warn: (fields: object) => void warnings.push(JSON.stringify(fields)),
  }

  beforeEach(() => {
    cluster = uniqueCluster('settings')
    root = mkdtempSync(join(tmpdir(), 'quorate-settings-'))
    peers = []
    warnings = []
  })

  afterEach(async () => {
    await stopAll(peers)
    rmSync(root, { recursive: true, force: true })
  })

  async function start(options: Partial<PeerOptions>): Promise<Peer> {
    const peer = await createPeer({ cluster, logger, ...options })
    peers.push(peer)
    await within('it is ready', peer.ready(), 20_000)
    return peer
  }

  it('change under a held lock, also from a worker thread, and bind later peers', async () => {
    peers = await bootstrapPeers(3, { cluster, logger }, 1)
    const [first, , inWorker] = peers as [Peer, Peer, Peer]
    const early = await start({ timing: 'wan' })
    assert.deepEqual(early.inspect().settings, first.inspect().settings)
    const held = await lock(first, 'job').acquire()
    await inWorker.reconfigure({ timing: 'wan', limits: { valueBytes: 100 } })
    assert.equal(inWorker.features.has('reconfigure'), true)
    await assert.rejects(inWorker.state.set('/a', new Uint8Array(101)), /100/)
    await first.reconfigure({ timing: { sessionTimeoutMs: 9_000 } })
    const { timing, limits } = first.inspect().settings
    assert.deepEqual(
      [timing.sessionTimeoutMs, timing.heartbeatMs, limits.valueBytes],
      [9_000, 250, 100],
    )
    await assert.rejects(first.reconfigure({ limits: { pathBytes: 64 } }), /limits.pathBytes/)
    await assert.rejects(first.reconfigure({}), { code: 'ERR_QUORATE_OPTION' })

    const late = await start({ timing: 'local' })
    assert.deepEqual(late.inspect().settings, { timing, limits })
    assert.ok(warnings.some((text) => text.includes('sessionTimeoutMs is 3000 here and 9000')))
    assert.equal(held.isHeld, true)
  })

  it("change to 'datacenter' and back, and single times keep its safety period", async () => {
    const peer = await start({ bootstrap: { expect: 1 } })
    const periods = () => {
      const { sessionTimeoutMs, safetyPeriodMs } = peer.inspect().settings.timing
      return [sessionTimeoutMs, safetyPeriodMs]
    }
    await peer.reconfigure({ timing: 'datacenter' })
    assert.deepEqual(periods(), [1_000, 5_000])
    assert.ok(peer.inspect().features.includes('reconfigure'))
    await peer.reconfigure({ timing: { sessionTimeoutMs: 8_000 } })
    assert.deepEqual(periods(), [8_000, 5_000])
    await peer.reconfigure({ timing: 'lan' })
    assert.deepEqual(periods(), [5_000, undefined])
  })

  it("change to 'economy' and back under a held lock", async () => {
    peers = await bootstrapPeers(3, { cluster, logger })
    const held = await lock(peers[0], 'job').acquire()
    for (const [timing, heartbeatMs] of [
      ['economy', 250],
      ['lan', 50],
    ]) {
      await peers[1].reconfigure({ timing })
      const late = await start({ timing, voter: false })
      await late.state.text.set('/timing', timing)
      assert.equal(late.inspect().settings.timing.heartbeatMs, heartbeatMs)
      assert.ok(late.inspect().features.includes('reconfigure'))
    }
    assert.equal(held.isHeld, true)
  })

  it('are shown, and a copy of them can be changed and passed back', async () => {
    const peer = await start({ bootstrap: { expect: 1 }, timing: { heartbeatMs: 100 } })
    const first = peer.inspect().settings.timing
    await peer.reconfigure({ timing: { ...first, electionTimeoutMs: 500 } })
    assert.deepEqual(peer.inspect().settings.timing, { ...first, electionTimeoutMs: 500 })
    await peer.reconfigure({ timing: first })
    assert.deepEqual(peer.inspect().settings.timing, first)
  })

  it('survive a restart and a recovery that an observer asks for', async () => {
    const options = (i: number) => ({
      storage: { directory: join(root, `${i}`) },
      bootstrap: { expect: 2 },
    })
    const [a, b] = (await Promise.all([start(options(1)), start(options(2))])) as [Peer, Peer]
    await a.reconfigure({ timing: { sessionTimeoutMs: 2_500 } })
    await stopAll([a, b])

    const [kept, lost] = (await Promise.all([start(options(1)), start(options(2))])) as [Peer, Peer]
    const observer = await start({ voter: false, timing: 'wan', election: { algorithm: 'ring' } })
    const request = { acceptDataLoss: true, peer: kept.id } as const
    await assert.rejects(observer.recover(request), { data: { reason: 'quorum-there' } })
    await assert.rejects(observer.recover({ acceptDataLoss: true }), {
      data: { reason: 'observer' },
    })
    await lost.stop()
    await until('the quorum is lost', () => kept.leader === undefined)
    const recovered = await observer.recover(request)
    assert.deepEqual(recovered, { cluster: kept.inspect().cluster.id, epoch: 2 })
    assert.ok(kept.inspect().features.includes('reconfigure'))
    assert.equal(kept.inspect().settings.timing.sessionTimeoutMs, 2_500)
  })

  it('are adopted by observers, which never become voters', async () => {
    const voter = await start({ bootstrap: { expect: 1 }, limits: { valueBytes: 10 } })
    const observer = await start({ voter: false, timing: 'wan' })
    await start({ voter: false })
    await observer.state.set('/a', bytes('a'))
    assert.deepEqual(observer.inspect().settings, voter.inspect().settings)
    const others = await Promise.all([1, 2].map(() => start({ limits: { valueBytes: 10 } })))
    const expected = [voter, ...others].map(({ id }) => id).sort()
    await until('there are three voters', () => voter.inspect().voters.length >= 3)
    assert.deepEqual([...voter.inspect().voters].sort(), expected)
    await assert.rejects(start({ voter: false, bootstrap: { expect: 1 } }), /bootstrap/)
  })
})
