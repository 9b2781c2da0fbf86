/** Requests to the owner of a key's shard. */
import assert from 'node:assert/strict'
import { once } from 'node:events'
import { shards } from '@quorate/recipes'
import { Fleet } from './fleet.ts'

const count = 6
const keys = Array.from({ length: 24 }, (_, i) => `key-${i}`)

async function settled(fleet, promise) {
  let isSettled = false
  const settle = () => {
    isSettled = true
  }
  promise.then(settle, settle)
  await fleet.cluster.until(() => isSettled)
  return await promise
}

const workOf = (peer) => shards(peer, 'work', { count })

describe('requests to shards', function () {
  this.timeout(60_000)

  it('wait for an owner, and run once at it while peers join and drain', async () => {
    await using fleet = await Fleet.create(count, { size: 4 })
    const [a, b, c, asker] = fleet.peers
    const handled = []
    for (const peer of [a, b, c]) {
      workOf(peer).handle((value, { key, shard, from, isHeld, fencingToken }) => {
        const owner = fleet.active(peer).find(({ owned }) => owned.shard === shard)
        assert.ok(isHeld && owner.owned.fencingToken === fencingToken)
        assert.deepEqual([shard, from], [workOf(peer).shardOf(key), asker.id])
        handled.push(value)
        return key
      })
    }
    const replies = []
    const askWhile = async (change) => {
      let isOver = false
      void change().then(() => {
        isOver = true
      })
      while (!isOver) {
        for (const key of keys) replies.push(workOf(asker).request(key, replies.length))
        await new Promise((resolve) => setImmediate(resolve))
      }
    }
    replies.push(workOf(asker).request(keys[23], 0))
    for (const peers of [[a], [a, b], [a, b, c]]) {
      fleet.start(peers.at(-1))
      await askWhile(() => fleet.untilEven(peers))
    }
    void a.drain()
    await askWhile(() => fleet.untilEven([b, c]))
    const all = await settled(fleet, Promise.all(replies))
    assert.ok(all.every((key, i) => key === keys[(i + 23) % 24]))
    assert.deepEqual(
      handled.sort((x, y) => x - y),
      [...replies.keys()],
    )
    const bytes = Uint8Array.of(0, 255)
    workOf(asker).handle(assert.fail)
    assert.equal(await workOf(asker).request('', undefined), '')
    await assert.rejects(workOf(asker).request(bytes, 1), /JSON has no Uint8Array/)
  })

  it('send the value as it was at the call, also after a wait for an owner', async () => {
    await using fleet = await Fleet.create(count)
    const [a, asker] = fleet.peers
    workOf(a).handle(({ amount }) => amount)
    const order = { amount: 0 }
    const replies = [1, 2].map((amount) =>
      workOf(asker).request('key', Object.assign(order, { amount })),
    )
    fleet.start(a)
    assert.deepEqual(await settled(fleet, Promise.all(replies)), [1, 2])
  })

  it('hold up a move until the handler has ended', async () => {
    await using fleet = await Fleet.create(count)
    const [a, b, asker] = fleet.peers
    const gate = Promise.withResolvers()
    const running = []
    workOf(a).handle((_, request) => running.push(request) && gate.promise)
    workOf(b).handle(() => 'second')
    const first = fleet.start(a)
    await fleet.untilEven([a])
    const slow = workOf(asker).request('key', 1)
    await fleet.cluster.until(() => running.length === 1)
    fleet.start(b)
    first.stop()
    const later = workOf(asker).request('key', 2)
    await fleet.cluster.advance(11_000)
    assert.equal(fleet.active(b).length, count - 1)
    assert.ok(running.length === 1 && running[0].isHeld && !running[0].signal.aborted)
    assert.match(fleet.warnings[0].text, /a request of shard \d still runs/)
    gate.resolve('first')
    assert.deepEqual(await settled(fleet, Promise.all([slow, later])), ['first', 'second'])
    assert.ok(!running[0].isHeld)
  })

  for (const [end, act] of Object.entries({
    'the handler has ended': ({ gate }) => gate.resolve(),
    'a handler has run for 10 s more': ({ cluster }) => cluster.advance(9_500),
    'the session has ended': ({ cluster, a }) => cluster.expireSession(a),
    'a drain reaches its deadline': ({ a }) => void a.drain({ timeoutMs: 100 }),
  })) {
    it(`delay the signal of a moving shard's function until ${end}`, async () => {
      await using fleet = await Fleet.create(1)
      const { cluster } = fleet
      const leader = await cluster.leader()
      const a = fleet.peers.find((peer) => peer !== leader)
      const work = shards(a, 'work', { count: 1 })
      const gate = Promise.withResolvers()
      let calls = 0
      work.handle(() => ++calls && gate.promise)
      const run = fleet.start(a)
      work.request('key', 1).catch(() => {})
      await cluster.until(() => calls === 1)
      run.stop()
      work.request('key', 2).catch(() => {})
      await cluster.advance(1_000)
      const { signal } = fleet.calls[0].owned
      assert.deepEqual([signal.aborted, calls], [false, 1])
      await act({ gate, cluster, a })
      await cluster.advance(200)
      assert.ok(signal.aborted)
      gate.resolve()
    })
  }

  for (const [limit, value] of [
    [32, 'x'.repeat(2 ** 20 - 200)],
    [16_384, 1],
  ]) {
    it(`are refused while ${limit} wait for an owner, and work again afterwards`, async () => {
      await using fleet = await Fleet.create(count)
      const [a, asker] = fleet.peers
      const controller = new AbortController()
      const ask = () => workOf(asker).request('key', value, { signal: controller.signal })
      const all = Promise.allSettled(Array.from({ length: limit + 1 }, ask))
      controller.abort()
      const errors = (await all).map(({ reason }) => `${reason.data.reason} ${reason.outcome}`)
      assert.deepEqual(errors.slice(-2), ['aborted not-applied', 'overloaded not-applied'])
      workOf(a).handle(() => 'done')
      fleet.start(a)
      assert.equal(await settled(fleet, workOf(asker).request('key', value)), 'done')
    })
  }

  it('are not repeated when the owner is cut off, and its handler gets the signal', async () => {
    await using fleet = await Fleet.create(count)
    const [a, b, asker] = fleet.peers
    const running = []
    workOf(a).handle((_, request) => running.push(request) && new Promise(() => {}))
    workOf(b).handle(assert.fail)
    fleet.start(a)
    await fleet.untilEven([a])
    const request = workOf(asker).request('key', 1)
    await fleet.cluster.until(() => running.length === 1)
    fleet.cluster.partition(a)
    fleet.start(b)
    await assert.rejects(settled(fleet, request), { outcome: 'unknown' })
    await fleet.untilEven([b])
    assert.ok(running[0].signal.aborted && !running[0].isHeld)
  })

  it('are not applied if they end without an owner, or it has no handler', async () => {
    await using fleet = await Fleet.create(count)
    const [a, b] = fleet.peers
    const controller = new AbortController()
    const aborted = workOf(b).request('key', 1, { signal: controller.signal })
    controller.abort('late')
    await assert.rejects(aborted, { outcome: 'not-applied', cause: 'late' })
    const stopped = shards(b, 'é'.repeat(100), { count }).request('key', 1)
    fleet.start(a)
    await assert.rejects(settled(fleet, workOf(b).request('key', 1)), { outcome: 'not-applied' })
    void b.stop()
    await assert.rejects(settled(fleet, stopped), {
      code: 'ERR_QUORATE_STOPPED',
      outcome: 'not-applied',
    })
  })
})

describe("requests inside a shard's handler", function () {
  this.timeout(60_000)

  /** Each handler waits for its step's time, and then asks the shard of the next step. */
  async function begin(fleet) {
    const { cluster } = fleet
    const leader = await cluster.leader()
    const [a, b] = fleet.peers.filter((peer) => peer !== leader)
    const of = (peer, name) => shards(peer, name, { count: 1 })
    const ask = (peer, steps) => of(peer, steps[0][0]).request('key', steps)
    const failure = ({ outcome, data }) => [`${data.reason} ${outcome}`]
    for (const [label, peer] of Object.entries({ a, b })) {
      for (const name of ['work', 'other']) {
        of(peer, name).handle(async ([[, ms = 0], ...rest], request) => {
          await new Promise((resolve) => peer.jobs.time.setTimeout(resolve, ms))
          const later = rest.length > 0 ? await ask(peer, rest).catch(failure) : []
          return [request.isHeld ? label : 'lost', ...later]
        })
      }
    }
    const run = fleet.start(a)
    void of(b, 'other').run(({ signal }) => once(signal, 'abort'))
    await settled(fleet, ask(leader, [['work'], ['other']]))
    return { a, b, run, cluster, ask: (...steps) => ask(leader, steps) }
  }

  for (const [name, move] of Object.entries({
    moves: ({ run }) => run.stop(),
    drains: ({ a }) => a.drain(),
    'drains together with the next in a cycle': ({ a, b }) => [a.drain(), b.drain()],
  })) {
    it(`are served by an owner that ${name}`, async () => {
      await using fleet = await Fleet.create(1)
      const { ask, cluster, ...rest } = await begin(fleet)
      const replies = Promise.all([
        ask(['work', 1_000], ['work']),
        ask(['work'], ['other', 1_000], ['work']),
        // Its last step comes when the handlers from before the move have ended.
        ask(['other', 800], ['work', 1_000], ['other'], ['work']),
      ])
      await cluster.advance(300)
      move(rest)
      await cluster.advance(1_000)
      assert.equal(fleet.calls[0].owned.signal.aborted, false)
      assert.equal((await settled(fleet, replies)).join(' '), 'a,a a,b,a b,a,b,a')
      await cluster.until(() => fleet.active(rest.a).length === 0)
      assert.deepEqual(fleet.warnings, [])
    })
  }

  it('are not applied 10 s into a move, which still waits for the handler', async () => {
    await using fleet = await Fleet.create(1)
    const { ask, cluster, run, b } = await begin(fleet)
    fleet.start(b)
    const reply = ask(['work'], ['other', 11_000], ['work'])
    await cluster.advance(300)
    run.stop()
    assert.deepEqual(await settled(fleet, reply), ['a', 'b', 'moving not-applied'])
    assert.deepEqual(await settled(fleet, ask(['work'])), ['b'])
  })

  it('are not applied after 10 s if their handler keeps the only peer from a lost shard', async () => {
    await using fleet = await Fleet.create(1)
    const { ask, cluster, a } = await begin(fleet)
    const reply = ask(['work', 10_000], ['work'])
    await cluster.advance(300)
    await cluster.expireSession(a)
    assert.deepEqual(await settled(fleet, reply), ['lost', 'moving not-applied'])
    assert.deepEqual(await settled(fleet, ask(['work'])), ['a'])
  })

  it('do not hold up a move by coming from other shards without a pause', async () => {
    await using fleet = await Fleet.create(1)
    const { ask, cluster, run, b } = await begin(fleet)
    fleet.start(b)
    const replies = []
    for (let i = 0; i < 30; i++) {
      if (i === 5) run.stop()
      replies.push(ask(['other'], ['work', 500]))
      await cluster.advance(100)
    }
    assert.equal(fleet.active(b).length, 1)
    const owners = (await settled(fleet, Promise.all(replies))).map(([, owner]) => owner)
    assert.match(owners.join(''), /^a+b+$/)
  })
})
