import assert from 'node:assert/strict'
import { createTestCluster } from '@quorate/testing'
import { clusterWithWarnings, leaderFirst, settled } from './support.ts'

function listen(peer, view = peer.messages.json) {
  const values = []
  const losses = []
  const handler = view.handle('news', (value) => void values.push(value), {
    onLoss: (from) => losses.push(from),
  })
  return { values, losses, handler }
}

const numbers = (count) => Array.from({ length: count }, (_, i) => i)

async function flood(peer, count, bytes) {
  for (const i of numbers(count))
    await peer.messages.broadcast('news', new Uint8Array(bytes).fill(i))
}

describe('broadcasts', () => {
  it('reach every other peer in order, also learners, and write nothing', async () => {
    await using cluster = await createTestCluster({ size: 5, voters: 3 })
    const heard = cluster.peers.map((peer) => listen(peer))
    await cluster.advance(2_000)
    const sender = cluster.peers[4]
    const { log } = sender.inspect()
    for (const i of numbers(3_000)) await sender.messages.json.broadcast('news', i)
    await cluster.until(() => heard.slice(0, 4).every(({ values }) => values.length >= 3_000))
    for (const { values } of heard.slice(0, 4)) assert.deepEqual(values, numbers(3_000))
    assert.deepEqual(heard[4].values, [])
    assert.deepEqual(
      heard.flatMap(({ losses }) => losses),
      [],
    )
    assert.deepEqual(sender.inspect().log, log)
    assert.equal(sender.inspect().marks['broadcast-sent'], 3_000)
    assert.equal(cluster.peers[0].inspect().marks['broadcast-received'], 3_000)
  })

  it('keep their order with requests, across topics and sizes', async () => {
    await using cluster = await createTestCluster()
    const [a, b] = cluster.peers
    const seen = []
    for (const topic of ['one', 'twö'])
      b.messages.text.handle(topic, (text) => void seen.push(topic + text.length))
    await cluster.advance(1_000)
    const { text } = a.messages
    await Promise.all([
      text.broadcast('one', 'x'.repeat(2 ** 20)),
      text.request(b.id, 'twö', ''),
      text.broadcast('one', 'é'),
      text.broadcast('twö', 'xx'),
      text.request(b.id, 'one', 'x'.repeat(40_000)),
    ])
    assert.deepEqual(seen, ['one1048576', 'twö0', 'one1', 'twö2', 'one40000'])
  })

  it('work on each side of a partition, and the other side learns of its loss', async () => {
    await using cluster = await createTestCluster({ size: 5 })
    const [a, b, c] = cluster.peers
    const [near, far] = [listen(b), listen(c)]
    await cluster.advance(1_000)
    cluster.partition([a, b])
    await cluster.until(() => a.members.get(c.id).status === 'dead')
    await a.messages.json.broadcast('news', 'minority')
    await cluster.until(() => near.values.length === 1)
    assert.deepEqual(far.losses, [])
    cluster.heal()
    await cluster.until(() => far.losses.includes(a.id))
    assert.deepEqual([far.values, near.losses], [[], []])
  })

  it('report a loss at the end, when nothing follows', async () => {
    await using cluster = await createTestCluster()
    const [a, b] = cluster.peers
    const { values, losses } = listen(b)
    await cluster.advance(1_000)
    cluster.partition(b)
    await a.messages.json.broadcast('news', 1)
    await cluster.advance(50)
    cluster.heal()
    await cluster.until(() => losses.length > 0)
    await a.messages.json.broadcast('news', 2)
    await cluster.advance(1_000)
    assert.deepEqual([values, losses], [[2], [a.id]])
  })

  it('reach a handler that gossip has yet to announce, but no later one', async () => {
    await using cluster = await createTestCluster()
    const [a, b, c] = cluster.peers
    const early = listen(b)
    await a.messages.json.broadcast('news', 1)
    await cluster.advance(3_000)
    const late = listen(c)
    await cluster.advance(3_000)
    assert.deepEqual([early.values, early.losses, late.values, late.losses], [[1], [], [], []])
  })

  it('reach a new handler before a later reply, and from a sender that stops at once', async () => {
    await using cluster = await createTestCluster()
    const [a, b, c] = cluster.peers
    a.messages.json.handle('ping', () => 'pong')
    const first = listen(b)
    await a.messages.json.broadcast('news', 1)
    const reply = b.messages.json.request(a.id, 'ping', null)
    assert.deepEqual(
      await settled(
        cluster,
        reply.then(() => [...first.values]),
      ),
      [1],
    )
    await cluster.advance(1_000)
    const second = listen(c)
    await a.messages.json.broadcast('news', 2)
    await settled(cluster, a.stop())
    await cluster.advance(1_000)
    assert.deepEqual([second.values, first.losses, second.losses], [[2], [], []])
  })

  for (const forMs of [3_000, 15_000]) {
    it(`report one loss to a peer that was cut off or paused for ${forMs} ms`, async () => {
      await using cluster = await createTestCluster()
      const heard = cluster.peers.map((peer) => listen(peer))
      const [a, b] = cluster.peers
      await cluster.advance(1_000)
      cluster.partition(a)
      await cluster.advance(forMs)
      cluster.heal()
      await cluster.advance(10_000)
      cluster.pause(b)
      await cluster.advance(forMs)
      cluster.resume(b)
      await cluster.advance(10_000)
      assert.deepEqual(
        heard.map(({ losses }) => losses),
        [[a.id], [b.id], []],
      )
    })
  }

  it('report no loss to a lone peer when scripts come and go', async () => {
    await using cluster = await createTestCluster({ size: 1 })
    const { values, losses } = listen(cluster.peers[0])
    for (const options of [{ voter: false }, {}, { voter: false }]) {
      const script = await cluster.addPeer(options)
      await script.messages.json.broadcast('news', 1)
      await settled(cluster, script.stop())
      await cluster.advance(5_000)
      await cluster.crash(await cluster.addPeer(options))
      await cluster.advance(10_000)
    }
    assert.deepEqual([values, losses], [[1, 1, 1], []])
  })

  it('report the crash of a sender as a loss, but not its orderly stop', async () => {
    await using cluster = await createTestCluster({ size: 5 })
    const [a, b, c, d] = cluster.peers
    const { values, losses } = listen(c)
    await cluster.advance(1_000)
    for (const i of numbers(500)) void a.messages.json.broadcast('news', `${i}`.repeat(500))
    await settled(cluster, a.stop())
    await cluster.advance(1_000)
    assert.deepEqual([values.length, losses], [500, []])
    await b.messages.json.broadcast('news', 1)
    await cluster.advance(1_000)
    await cluster.crash(b)
    await cluster.crash(d)
    await cluster.advance(10_000)
    assert.deepEqual(losses, [b.id])
  })

  it('are paced by slow handlers, which lose nothing', async () => {
    await using cluster = await createTestCluster()
    const [a, b] = cluster.peers
    const load = { running: 0, most: 0, done: 0 }
    const handler = async () => {
      load.most = Math.max(load.most, ++load.running)
      await new Promise((resolve) => b.jobs.time.setTimeout(resolve, 200))
      load.running--
      load.done++
    }
    b.messages.handle('news', handler, { onLoss: assert.fail })
    await cluster.advance(1_000)
    await settled(cluster, flood(a, 10_000, 1_000))
    assert.ok(load.done > 7_000, `${load.done} were handled when the sender finished`)
    await cluster.until(() => load.done === 10_000)
    assert.equal(load.most, 1_024)
  })

  it('do not block handlers that ask the sender', async () => {
    await using cluster = await createTestCluster()
    const [a, b] = cluster.peers
    let done = 0
    a.messages.json.handle('fetch', () => 1)
    b.messages.handle('news', async (_, { from }) => {
      await b.messages.json.request(from, 'fetch', null)
      done++
    })
    await cluster.advance(1_000)
    await settled(cluster, flood(a, 5_000, 200))
    await cluster.until(() => done === 5_000)
  })

  it('do not hold up the requests of a member that has sent none', async () => {
    await using cluster = await createTestCluster()
    const [a, b, c] = cluster.peers
    let running = 0
    b.messages.handle('news', () => new Promise(() => running++))
    b.messages.json.handle('ping', () => 'pong')
    await cluster.advance(1_000)
    await settled(cluster, flood(a, 1_100, 1))
    await cluster.until(() => running === 1_024)
    assert.equal(await settled(cluster, c.messages.json.request(b.id, 'ping', null)), 'pong')
    assert.equal(running, 1_024)
  })

  it("do not deadlock peers whose handlers ask each other's in a circle", async () => {
    await using cluster = await createTestCluster()
    let done = 0
    for (const [i, { messages }] of cluster.peers.entries()) {
      const next = cluster.peers[(i + 1) % 3]
      messages.json.handle('fetch', () => 1)
      messages.handle('news', async () => {
        await messages.json.request(next.id, 'fetch', null)
        done++
      })
    }
    await cluster.advance(1_000)
    for (const { messages } of cluster.peers)
      for (const _ of numbers(1_100)) void messages.text.broadcast('news', '')
    await cluster.until(() => done === 3 * 2 * 1_100)
  })

  it('wait for slow handlers again once no reply is due', async () => {
    await using cluster = await createTestCluster()
    const [a, b, c] = cluster.peers
    const reply = Promise.withResolvers()
    let running = 0
    b.messages.handle('news', () => new Promise(() => running++))
    c.messages.json.handle('slow', () => reply.promise)
    await cluster.advance(1_000)
    const request = b.messages.json.request(c.id, 'slow', null)
    await settled(cluster, flood(a, 1_100, 1))
    await cluster.until(() => running === 1_100)
    reply.resolve(1)
    await settled(cluster, request)
    await settled(cluster, flood(a, 100, 1))
    await cluster.advance(3_000)
    assert.equal(running, 1_100)
  })

  it('pass a frozen receiver, keep little for it, and tell it afterwards', async () => {
    await using cluster = await createTestCluster({ timing: { probeIntervalMs: 5_000 } })
    const [a, b, c] = await leaderFirst(cluster)
    const [healthy, frozen] = [listen(b, b.messages), listen(c, c.messages)]
    await cluster.advance(20_000)
    cluster.pause(c)
    await settled(cluster, flood(a, 400, 100_000))
    assert.notEqual(a.members.get(c.id).status, 'dead')
    cluster.resume(c)
    await cluster.until(() => frozen.losses.length > 0 && healthy.values.length === 400)
    assert.deepEqual(healthy.losses, [])
    assert.ok(frozen.values.length < 60, `${frozen.values.length} were kept`)
    assert.deepEqual(
      frozen.values.map(([first]) => first),
      numbers(frozen.values.length),
    )
  })

  it('keep a bounded queue for a sender that never awaits', async () => {
    await using cluster = await createTestCluster()
    const [a, b] = cluster.peers
    const { values, losses } = listen(b, b.messages)
    await cluster.advance(1_000)
    const value = new Uint8Array(2 ** 20)
    for (const _ of numbers(100)) void a.messages.broadcast('news', value)
    await cluster.until(() => losses.length > 0)
    assert.ok(values.length >= 30 && values.length <= 34, `${values.length} arrived`)
  })

  it('leave time for heartbeats in an endless loop', async () => {
    await using cluster = await createTestCluster()
    const [leader] = await leaderFirst(cluster)
    let hasRun = false
    setImmediate(() => {
      hasRun = true
    })
    for (let i = 0; !hasRun; i++) {
      assert.ok(i < 1_000_000)
      await leader.messages.text.broadcast('news', '')
    }
  })

  it('skip a peer without a handler, and one whose handler has stopped', async () => {
    await using cluster = await createTestCluster()
    const [a, b, c] = cluster.peers
    listen(b).handler.stop()
    await cluster.advance(1_000)
    await a.messages.json.broadcast('news', 1)
    await cluster.advance(1_000)
    for (const peer of [b, c]) assert.equal(peer.inspect().marks['broadcast-received'], undefined)
  })

  it('survive handlers that throw, reject or cannot decode, with one warning each', async () => {
    await using cluster = await clusterWithWarnings()
    const [a, b] = cluster.peers
    b.messages.handle('throws', () => assert.fail('thrown'))
    b.messages.handle('rejects', () => Promise.reject(Object.create(null)))
    b.messages.json.handle('json', () => {})
    await cluster.advance(1_000)
    for (const topic of ['throws', 'rejects', 'json', 'throws', 'unknown'])
      await a.messages.text.broadcast(topic, '{')
    await cluster.until(() => b.inspect().marks['message-handler-failed'] === 4)
    assert.equal(cluster.warnings.length, 3)
    assert.match(cluster.warnings[0], /"throws" failed: thrown/)
  })

  it('refuse wrong arguments with the cause', async () => {
    await using cluster = await createTestCluster({ size: 1 })
    const [peer] = cluster.peers
    const { broadcast, handle, json, text } = peer.messages
    const tooLarge = { code: 'ERR_QUORATE_VALUE_SIZE', message: /1048577 bytes.*1 MiB/ }
    await assert.rejects(broadcast('t', new Uint8Array(2 ** 20 + 1)), tooLarge)
    await assert.rejects(text.request(peer.id, 't', `é${'x'.repeat(2 ** 20 - 1)}`), tooLarge)
    await assert.rejects(broadcast('t', 'text'), /use messages.text/)
    await assert.rejects(text.broadcast('t', {}), /use messages.json/)
    await assert.rejects(json.broadcast('t', { a: new Map() }), /JSON has no Map/)
    await assert.rejects(json.broadcast('t', [{ a: [Number.NaN] }]), /JSON has no NaN/)
    const circle = { next: {} }
    circle.next = circle
    await assert.rejects(json.broadcast('t', circle), /circular/)
    for (const topic of ['', 'é'.repeat(65), undefined, '\ud800'])
      await assert.rejects(json.broadcast(topic, 1), { code: 'ERR_QUORATE_OPTION' })
    await assert.rejects(json.request(peer, 't', 1), /a member's id/)
    await assert.rejects(json.request('leader', 't', 1, { timeout: 5 }), /AbortSignal.timeout/)
    assert.throws(() => handle('t', () => {}, { onloss() {} }), /onLoss/)
    handle('t', () => {})
    assert.throws(() => json.handle('t', () => {}), { code: 'ERR_QUORATE_TOPIC_TAKEN' })
    await settled(cluster, peer.stop())
    await assert.rejects(json.broadcast('t', 1), { code: 'ERR_QUORATE_STOPPED' })
  })
})

describe('a leader and a learner', () => {
  it('report no loss while their writes replace their probes', async () => {
    await using cluster = await createTestCluster({ size: 2, voters: 1 })
    const losses = []
    for (const peer of cluster.peers)
      peer.messages.handle('t', () => {}, { onLoss: (from) => losses.push(from) })
    for (let i = 0; i < 400; i++)
      await Promise.all([cluster.peers[1].state.set('/k', new Uint8Array(1)), cluster.advance(50)])
    assert.deepEqual(losses, [])
  })
})
