import assert from 'node:assert/strict'
import { once } from 'node:events'
import { mkdtempSync, rmSync } from 'node:fs'
import { type AddressInfo, createServer } from 'node:net'
import { tmpdir } from 'node:os'
import { join } from 'node:path'
import { onEachThread } from '@quorate/test-support/each-thread'
import { bytes, createPeer, stopAll, text, uniqueCluster } from '@quorate/test-support/peers'
import { until, within } from '@quorate/test-support/until'
import type { Peer, PeerEvents, PeerOptions } from 'quorate'
import { lock } from 'quorate/recipes'
import { checkOneCluster, moveAway } from '../command/steps.ts'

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

  /** An address that accepts connections and says nothing, like a stalled replica. */
  async function silentAddress() {
    const server = createServer((socket) => socket.unref().on('error', () => {})).unref()
    await once(server.listen(0, '127.0.0.1'), 'listening')
    const address = `127.0.0.1:${(server.address() as AddressInfo).port}`
    return { address, [Symbol.dispose]: () => void server.close() }
  }

  /** Two clusters that each have a key and a lock, and meet when `meet` is called. */
  async function twoClusters({ isOlderEmpty = false } = {}) {
    let isRight = false
    const older = await start(() => (isRight ? everyone() : everyone().slice(0, 1)))
    await within('ready', older.ready())
    if (!isOlderEmpty) await older.state.set('/owner', bytes('older'))
    const newer = await start(() => (isRight ? everyone() : everyone().slice(1)))
    await within('ready', newer.ready())
    await newer.state.set('/owner', bytes('newer'))
    const events: PeerEvents['cluster:recover'][0][] = []
    for (const peer of peers) peer.on('cluster:recover', (event) => events.push(event))
    const meet = async () => {
      isRight = true
      if (!isOlderEmpty) {
        await until('the newer stops', () => /quorate keep/.test(warnings.join()))
        assert.equal(text(newer.state.local.get('/owner')?.value), 'newer')
        await older.keepCluster({ cluster: older.state.cursor.cluster, acceptDataLoss: true })
      }
      return await until('one peer joins the other', () => events[0])
    }
    return { older, newer, meet }
  }

  it('replicas that reach each other keep their locks while the list fails', async () => {
    let failures: number | undefined
    const list = () => {
      if (failures === undefined) return everyone()
      failures++
      throw new Error('throttled')
    }
    // A busy machine can stall this process for over a second.
    for (let i = 0; i < 3; i++) await start(list, { timing: { sessionTimeoutMs: 3_000 } })
    await within('ready', Promise.all(peers.map((peer) => peer.ready())), 30_000)
    const held = await Promise.all(peers.map((peer) => lock(peer, peer.id).acquire()))
    failures = 0
    // Each replica reads five times in a session timeout.
    await until('three session timeouts of failures', () => (failures ?? 0) >= 45, 30_000)
    for (const peer of peers) await peer.state.set('/written', bytes(peer.id))
    assert.deepEqual(
      held.map(({ isHeld }) => isHeld),
      [true, true, true],
    )
    assert.match(warnings.join('\n'), /list of replicas cannot be read.*throttled/)
  })

  it('a replica gives up its lock while the list fails and another is silent, and goes on afterwards', async () => {
    using silent = await silentAddress()
    let extra: string[] = []
    let [fails, readings] = [false, 0]
    const peer = await start(() => {
      if (fails) throw new Error('throttled')
      readings++
      return [...everyone(), ...extra]
    })
    await within('ready', peer.ready())
    const held = await lock(peer, 'job').acquire()
    const { cluster: id } = peer.state.cursor
    extra = [silent.address]
    readings = 0
    await until('the silent address is known', () => readings >= 2)
    fails = true
    await until('the lock is given up', () => held.signal.aborted)
    await until('the leader steps down', () => !peer.isLeader)
    fails = false
    const again = await within('the lock', lock(peer, 'job').acquire())
    assert.ok(again.fencingToken > held.fencingToken)
    assert.equal(peer.state.cursor.cluster, id)
  })

  it('a cluster that was just bootstrapped keeps its keys until an older one is kept, whose tokens rise', async () => {
    const { older, newer, meet } = await twoClusters()
    const kept = await lock(older, 'job').acquire()
    const lost = await lock(newer, 'job').acquire()
    const watch = newer.state.watch('/owner')
    const event = await meet()
    assert.equal(event.keptRevision, 0)
    assert.equal(event.current.cluster, older.state.cursor.cluster)
    assert.ok((await lock(newer, 'next').acquire()).fencingToken > lost.fencingToken)
    // Both locks had a key of the same name, so cleaning up after the lost one must not delete it.
    await lost.release()
    await older.state.sync()
    assert.deepEqual([lost.isHeld, kept.isHeld], [false, true])
    assert.equal(text((await newer.state.get('/owner'))?.value), 'older')
    for await (const batch of watch) {
      assert.equal(batch.type, 'resync')
      break
    }
  })

  it('an older cluster without lasting keys joins a newer one with data', async () => {
    const { older, newer, meet } = await twoClusters({ isOlderEmpty: true })
    const lost = await lock(older, 'job').acquire()
    const kept = await lock(newer, 'job').acquire()
    assert.equal((await meet()).current.cluster, newer.state.cursor.cluster)
    assert.deepEqual([lost.isHeld, kept.isHeld], [false, true])
    assert.ok(kept.fencingToken > lost.fencingToken)
    assert.equal(text((await older.state.get('/owner'))?.value), 'newer')
  })

  it('a peer with storage that has stopped for another cluster refuses a forced recovery', async function () {
    this.timeout(120_000)
    const on = (name: string) => start(everyone, { storage: { directory: join(directory, name) } })
    const first = await on('a')
    await within('ready', first.ready())
    for (const name of ['b', 'c']) await on(name)
    await until('all vote', () => peers.every((peer) => peer.inspect().voters.length === 3))
    await stopAll(peers.splice(1))
    await until('the quorum is lost', () => !first.quorum.isAvailable)
    const { cluster: id } = await first.recover({ acceptDataLoss: true })
    await first.state.set('/owner', bytes('recovered'))
    await stopAll(peers.splice(0))
    for (const name of ['b', 'c']) await on(name)
    await within('ready', Promise.all(peers.map((peer) => peer.ready())))
    const stopped = await on('a')
    await until('it says how to choose', () => /quorate keep/.test(warnings.join()))
    await assert.rejects(within('the refusal', stopped.recover({ acceptDataLoss: true })), {
      code: 'ERR_QUORATE_RECOVERY_REFUSED',
      data: { reason: 'superseded' },
      message:
        /quorate keep.*stop the peers of the other, rename their storage directories, try again .* if no leader is elected, and only then start them/,
    })
    await stopAll(peers.splice(0, 2))
    for (const name of ['b', 'c']) moveAway(join(directory, name))
    await within('ready', stopped.ready())
    for (const name of ['b', 'c']) await on(name)
    await checkOneCluster(peers)
    assert.equal(stopped.state.cursor.cluster, id)
    assert.equal(text((await stopped.state.get('/owner'))?.value), 'recovered')
  })

  it('a longer session timeout does not let a delisted replica outlast a new bootstrap', async () => {
    // The two never meet: the old replica finds only a silent address in its list.
    using silent = await silentAddress()
    let isReplaced = false
    let readings = 0
    const old = await start(() => {
      readings++
      return isReplaced ? [silent.address] : everyone()
    })
    await within('ready', old.ready())
    await old.reconfigure({ timing: { sessionTimeoutMs: 12_000 } })
    readings = 0
    await until('readings under the new timeout', () => readings >= 2)
    const lost = await lock(old, 'job').acquire()
    isReplaced = true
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
    await assert.rejects(createPeer({ ...options, listen, storage: 'memory', bootstrap: 'auto' }), {
      code: 'ERR_QUORATE_OPTION',
      message: /multicast alone.*discovery\.dns, file, seeds or resolve.*--first.*host: 'lan'/s,
    })
  })
})
