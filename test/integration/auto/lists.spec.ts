import assert from 'node:assert/strict'
import { mkdtempSync, rmSync } from 'node:fs'
import { tmpdir } from 'node:os'
import { join } from 'node:path'
import { onEachThread } from '@quorate/test-support/each-thread'
import { bytes, createPeer, stopAll, text, uniqueCluster } from '@quorate/test-support/peers'
import { until, within } from '@quorate/test-support/until'
import type { Peer, PeerEvents, PeerOptions } from 'quorate'
import { lock } from 'quorate/recipes'

const timing = { sessionTimeoutMs: 1_500 }

onEachThread("bootstrap 'auto' with discovery.resolve", function (worker) {
  this.timeout(60_000)
  let cluster: string
  let peers: Peer[]
  let warnings: string[]
  let directory: string

  beforeEach(() => {
    cluster = uniqueCluster('lists')
    peers = []
    warnings = []
    directory = mkdtempSync(join(tmpdir(), 'quorate-lists-'))
  })
  afterEach(async () => {
    await stopAll(peers)
    rmSync(directory, { recursive: true, force: true })
  })

  async function start(resolve: () => string[], more: Partial<PeerOptions> = {}): Promise<Peer> {
    const warn = (fields: { err?: Error; reason?: string }, message: string) =>
      warnings.push(`${message} ${fields.err?.message ?? fields.reason}`)
    const logger = { debug() {}, info() {}, warn, error: warn }
    const discovery = { lan: false, resolve }
    const options = { cluster, bootstrap: 'auto', timing, worker, logger, discovery } as const
    const peer = await createPeer({ ...options, ...more })
    peers.push(peer)
    return peer
  }

  const everyone = () => peers.map(({ address }) => address)

  it('a replica gives up its lock while the list fails, and goes on with its data afterwards', async () => {
    let fails = false
    const peer = await start(() => {
      if (fails) throw new Error('throttled')
      return everyone()
    })
    await within('ready', peer.ready())
    const held = await lock(peer, 'job').acquire()
    const { cluster: id } = peer.state.cursor
    fails = true
    await until('the lock is given up', () => held.signal.aborted)
    assert.equal(peer.isLeader, false)
    assert.match(warnings.join('\n'), /list of replicas cannot be read.*throttled/)
    fails = false
    const again = await within('the lock', lock(peer, 'job').acquire())
    assert.ok(again.fencingToken > held.fencingToken)
    assert.equal(peer.state.cursor.cluster, id)
  })

  it('when two clusters meet, the older gives up and its peers join the newer', async () => {
    let isRight = false
    const older = await start(() => (isRight ? everyone() : everyone().slice(0, 1)))
    await within('ready', older.ready())
    await older.state.set('/owner', bytes('older'))
    const lost = await lock(older, 'job').acquire()
    const events: PeerEvents['cluster:recover'][0][] = []
    older.on('cluster:recover', (event) => events.push(event))
    const watch = older.state.watch('/owner')
    const newer = await start(() => (isRight ? everyone() : everyone().slice(1)))
    await within('ready', newer.ready())
    await newer.state.set('/owner', bytes('newer'))
    const kept = await lock(newer, 'job').acquire()
    isRight = true
    const event = await until('the older peer rejoins', () => events[0])
    assert.equal(event.keptRevision, 0)
    assert.equal(event.current.cluster, newer.state.cursor.cluster)
    assert.deepEqual([lost.isHeld, kept.isHeld], [false, true])
    assert.ok(kept.fencingToken > lost.fencingToken)
    assert.equal(text((await older.state.get('/owner'))?.value), 'newer')
    for await (const batch of watch) {
      assert.equal(batch.type, 'resync')
      break
    }
  })

  it('a peer with storage that has met a newer cluster refuses a forced recovery', async () => {
    let isRight = false
    const storage = { directory }
    const older = await start(() => (isRight ? everyone() : everyone().slice(0, 1)), { storage })
    await within('ready', older.ready())
    await older.state.set('/owner', bytes('older'))
    const { cluster: id } = older.state.cursor
    const newer = await start(() => (isRight ? everyone() : everyone().slice(1)))
    await within('ready', newer.ready())
    isRight = true
    await until('the older peer gives up', () => older.leader === undefined)
    await assert.rejects(within('the refusal', older.recover({ acceptDataLoss: true })), {
      code: 'ERR_QUORATE_RECOVERY_REFUSED',
      data: { reason: 'superseded' },
      message: /stop the replicas of the newer cluster and restart this peer/,
    })
    await stopAll(peers.splice(0))
    const restarted = await start(everyone, { storage })
    await within('ready', restarted.ready())
    assert.equal(restarted.state.cursor.cluster, id)
    assert.equal(text((await restarted.state.get('/owner'))?.value), 'older')
  })

  it('a longer session timeout does not let a delisted replica outlast a new bootstrap', async () => {
    // Each reading names only the latest replica, so the two never meet.
    let fails = false
    let readings = 0
    const old = await start(() => {
      if (fails) throw new Error('unreachable')
      readings++
      return everyone().slice(0, 1)
    })
    await within('ready', old.ready())
    await old.reconfigure({ timing: { sessionTimeoutMs: 12_000 } })
    readings = 0
    await until('readings under the new timeout', () => readings >= 2)
    const lost = await lock(old, 'job').acquire()
    fails = true
    const fresh = await start(() => everyone().slice(1))
    const held = await within('the lock', lock(fresh, 'job').acquire())
    assert.deepEqual([lost.isHeld, held.isHeld], [false, true])
  })

  it('a replica keeps its lock when the session timeout is raised', async () => {
    let readings = 0
    const first = await start(() => everyone())
    await within('ready', first.ready())
    const longer = { sessionTimeoutMs: 10_000 }
    const list = () => {
      readings++
      return everyone()
    }
    // One replica has the old options, and one already has the new.
    const second = await start(list, { timing: longer })
    await within('ready', second.ready())
    const held = await Promise.all(peers.map((peer) => lock(peer, peer.id).acquire()))
    await first.reconfigure({ timing: longer })
    readings = 0
    await until('readings under the new timeout', () => readings >= 2)
    assert.deepEqual(
      held.map(({ isHeld }) => isHeld),
      [true, true],
    )
  })

  it('a replica that is not listed says so, and starts nothing', async () => {
    const peer = await start(() => [])
    await assert.rejects(peer.ready({ signal: AbortSignal.timeout(2_500) }))
    assert.match(warnings.join('\n'), /is not in the list of replicas \(empty\)/)
    assert.equal(peer.inspect().cluster.id, undefined)
  })

  it('a result that is not a list of addresses gets a warning that names the entry', async () => {
    await start(() => ['127.0.0.1:7400', 'http://a'])
    await until('a warning', () => /entry 1 must be host:port.*"http:\/\/a"/.test(warnings.join()))
  })

  it('without the option, the function is a discovery method like the others', async () => {
    const first = await start(() => [], { bootstrap: { expect: 1 } })
    const second = await start(() => [first.address], { bootstrap: undefined })
    await within('ready', second.ready())
    assert.equal(second.leader?.id, first.id)
  })
})

describe("bootstrap 'auto' without a list", () => {
  it('is refused on several hosts, with advice', async () => {
    const listen = { host: '0.0.0.0', port: 7_400 }
    const options = { cluster: 'a', secret: 'sixteen or more bytes', advertise: ['192.0.2.1:7400'] }
    await assert.rejects(createPeer({ ...options, listen, bootstrap: 'auto' }), {
      code: 'ERR_QUORATE_OPTION',
      message: /multicast alone.*discovery\.dns, file, seeds or resolve/,
    })
  })
})
