import assert from 'node:assert/strict'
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

  beforeEach(() => {
    cluster = uniqueCluster('lists')
    peers = []
    warnings = []
  })
  afterEach(() => stopAll(peers))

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
