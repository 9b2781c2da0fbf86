import assert from 'node:assert/strict'
import { once } from 'node:events'
import { createTestCluster } from '@quorate/testing'

/** Runs work on each peer that takes `cleanupMs` to end, and records its calls in cluster time. */
function track(cluster, cleanupMs = 0) {
  const calls = []
  const start = (peer, options?) =>
    peer.whileLeading(async (leadership) => {
      const call = { peer, leadership, startedAt: cluster.now(), endedAt: undefined }
      calls.push(call)
      await once(leadership.signal, 'abort')
      await new Promise((resolve) => peer.jobs.time.setTimeout(resolve, cleanupMs))
      call.endedAt = cluster.now()
    }, options)
  const gaps = () => calls.slice(1).map(({ startedAt }, i) => startedAt - calls[i].endedAt)
  const assertHandedOver = () => {
    for (const gap of gaps()) assert.ok(gap >= 0 && gap < 1_000, `the gaps are ${gaps()}`)
  }
  return { calls, start, assertHandedOver }
}

/** Skips time until the promise has settled. */
async function settled(cluster, promise) {
  let isSettled = false
  const settle = () => {
    isSettled = true
  }
  promise.then(settle, settle)
  await cluster.until(() => isSettled)
  return await promise
}

function warningsLogger() {
  const warnings = []
  const ignore = () => {}
  const warn = (_fields, text) => text.includes('whileLeading') && warnings.push(text)
  return { warnings, logger: { debug: ignore, info: ignore, warn, error: ignore } }
}

const otherThan = (cluster, ...peers) => cluster.peers.find((peer) => !peers.includes(peer))

describe('whileLeading', () => {
  it('runs on the leader alone, and on the next one with a higher token after a crash', async () => {
    await using cluster = await createTestCluster()
    const { calls, start } = track(cluster)
    for (const peer of cluster.peers) start(peer)
    const leader = await cluster.leader()
    await cluster.advance(1_000)
    assert.ok(calls.length === 1 && calls[0].peer === leader && calls[0].leadership.isHeld)
    await cluster.crash(leader)
    await cluster.until(() => calls.length === 2)
    const [first, second] = calls.map(({ leadership }) => leadership)
    assert.deepEqual([first.isHeld, first.signal.aborted, second.isHeld], [false, true, true])
    assert.ok(second.fencingToken > first.fencingToken)
  })

  it('calls a function that returned again in the next term, and not before', async () => {
    await using cluster = await createTestCluster()
    const leader = await cluster.leader()
    const other = otherThan(cluster, leader)
    const calls = []
    void leader.whileLeading((leadership) => calls.push(leadership))
    await cluster.advance(2_000)
    assert.deepEqual([calls.length, calls[0].signal.aborted], [1, false])
    await settled(cluster, leader.transferLeadership(other.id))
    assert.equal(calls[0].signal.aborted, true)
    await cluster.leader()
    await settled(cluster, other.transferLeadership(leader.id))
    await cluster.until(() => calls.length === 2)
    assert.ok(calls[1].term > calls[0].term)
  })

  it('warns when the function throws, and calls it again with a growing delay', async () => {
    const { warnings, logger } = warningsLogger()
    await using cluster = await createTestCluster({ size: 1, logger })
    const signals = []
    void cluster.peers[0].whileLeading(({ signal }) => {
      signals.push(signal)
      throw signals.length === 1 ? new Error('no database') : Object.create(null)
    })
    await cluster.advance(3_000)
    assert.deepEqual(
      warnings.map((text) => /in (\d+) ms/.exec(text)?.[1]),
      ['250', '500', '1000', '2000'],
    )
    assert.match(warnings[0], /no database$/)
    assert.ok(signals.every(({ aborted }) => aborted))
  })

  it('rejects after the function has ended, when its signal aborts or the peer stops', async () => {
    await using cluster = await createTestCluster({ size: 1 })
    const [peer] = cluster.peers
    const { calls, start } = track(cluster, 500)
    const controller = new AbortController()
    const [aborted, stopped] = [start(peer, { signal: controller.signal }), start(peer)]
    await cluster.until(() => calls.length === 2)
    controller.abort(new Error('enough'))
    await assert.rejects(settled(cluster, aborted), /enough/)
    assert.deepEqual([calls[0].endedAt > 0, calls[1].leadership.isHeld], [true, true])
    // Mocha fails the test if the rejection of `stopped` counts as unhandled meanwhile.
    await settled(cluster, peer.stop())
    assert.ok(calls[1].endedAt > 0)
    await assert.rejects(stopped, { code: 'ERR_QUORATE_STOPPED' })
    await assert.rejects(start(peer), { code: 'ERR_QUORATE_STOPPED' })
  })

  it('refuses arguments of the wrong kind', async () => {
    await using cluster = await createTestCluster({ size: 1 })
    for (const args of [['work'], [() => {}, { name: 1 }], [() => {}, { timeoutMs: 1 }]]) {
      await assert.rejects(cluster.peers[0].whileLeading(...args), { code: 'ERR_QUORATE_OPTION' })
    }
  })

  for (const drains of [false, true]) {
    it(`never overlaps in a rolling restart ${drains ? 'with' : 'without'} drains`, async () => {
      await using cluster = await createTestCluster()
      const { calls, start, assertHandedOver } = track(cluster, 1_500)
      for (const peer of cluster.peers) start(peer)
      for (let restart = 1; restart <= 4; restart++) {
        const leader = await cluster.leader()
        if (drains) await settled(cluster, leader.drain())
        await settled(cluster, leader.stop())
        start(await cluster.addPeer())
        assert.equal(calls.length, restart + 1)
      }
      assertHandedOver()
    })
  }

  it('ends before a transfer to a higher priority', async () => {
    await using cluster = await createTestCluster()
    const { calls, start, assertHandedOver } = track(cluster, 3_000)
    for (const peer of cluster.peers) start(peer)
    const highest = await cluster.addPeer({ priority: 1 })
    start(highest)
    await cluster.until(() => calls.at(-1).peer === highest)
    assert.equal(calls.length, 2)
    assertHandedOver()
  })

  it('moves on while other jobs drain, and never returns to the drained peer', async () => {
    await using cluster = await createTestCluster()
    const highest = await cluster.addPeer({ priority: 1 })
    await cluster.until(() => highest.isLeader)
    await cluster.advance(5_000)
    const { calls, start, assertHandedOver } = track(cluster)
    for (const peer of cluster.peers) start(peer)
    await cluster.until(() => calls.length === 1)
    const endJob = highest.jobs.begin('a long job')
    const drained = highest.drain()
    await cluster.advance(3_000)
    assert.equal(calls.length, 2)
    endJob()
    assert.deepEqual(await drained, { interrupted: [], unfinished: [] })
    await cluster.advance(15_000)
    await assert.rejects(settled(cluster, calls[1].peer.transferLeadership(highest.id)), {
      code: 'ERR_QUORATE_TRANSFER_FAILED',
    })
    assert.deepEqual([calls.length, calls[1].leadership.isHeld], [2, true])
    assertHandedOver()
  })

  it('refuses a transfer from a leader that has not heard of the drain', async () => {
    await using cluster = await createTestCluster()
    const leader = await cluster.leader()
    const draining = otherThan(cluster, leader)
    track(cluster).start(draining)
    void draining.drain()
    await assert.rejects(settled(cluster, leader.transferLeadership(draining.id)), /is draining/)
  })

  it('lets drained peers stop one by one without a wait for a successor', async () => {
    await using cluster = await createTestCluster()
    const { start } = track(cluster)
    for (const peer of cluster.peers) start(peer)
    await settled(cluster, Promise.all(cluster.peers.map((peer) => peer.drain())))
    await cluster.advance(1_000)
    for (let left = 3; left > 0; left--) {
      const leader = await cluster.leader()
      const startedAt = cluster.now()
      await settled(cluster, leader.stop())
      assert.ok(cluster.now() - startedAt < 4_000)
    }
  })

  it('waits 10 s for a function that ignores its signal, and never calls it twice at once', async () => {
    const { warnings, logger } = warningsLogger()
    await using cluster = await createTestCluster({ logger })
    const leader = await cluster.leader()
    const other = otherThan(cluster, leader)
    const { promise, resolve } = Promise.withResolvers<void>()
    let calls = 0
    void leader.whileLeading(() => calls++ === 0 && promise)
    await cluster.until(() => calls === 1)
    const startedAt = cluster.now()
    await settled(cluster, leader.transferLeadership(other.id))
    assert.equal(Math.floor((cluster.now() - startedAt) / 1_000), 10)
    await cluster.until(() => warnings.length > 0)
    assert.match(warnings.join(), /still runs 10000 ms after its signal aborted/)
    await cluster.leader()
    await settled(cluster, other.transferLeadership(leader.id))
    await cluster.advance(1_000)
    assert.equal(calls, 1)
    resolve()
    await cluster.until(() => calls === 2)
  })

  it('calls the function again if the transfer fails', async () => {
    await using cluster = await createTestCluster()
    const leader = await cluster.leader()
    const paused = otherThan(cluster, leader)
    const { calls, start, assertHandedOver } = track(cluster, 100)
    start(leader)
    await cluster.until(() => calls.length === 1)
    cluster.pause(paused)
    await assert.rejects(settled(cluster, leader.transferLeadership(paused.id)), {
      code: 'ERR_QUORATE_TRANSFER_FAILED',
    })
    await cluster.until(() => calls.length === 2)
    assertHandedOver()
  })

  it('leaves the leadership of a draining peer alone once its signal has aborted', async () => {
    await using cluster = await createTestCluster()
    const leader = await cluster.leader()
    const controller = new AbortController()
    const running = leader.whileLeading(() => {}, { signal: controller.signal })
    controller.abort()
    await assert.rejects(running, { name: 'AbortError' })
    await leader.drain()
    await cluster.advance(2_000)
    assert.equal(leader.isLeader, true)
  })
})

describe('a leader without whileLeading', () => {
  it('gives way after 2 s, unless it gets a function meanwhile', async () => {
    const { warnings, logger } = warningsLogger()
    await using cluster = await createTestCluster({ logger })
    const leader = await cluster.leader()
    const other = otherThan(cluster, leader)
    const { calls, start } = track(cluster)
    const controller = new AbortController()
    start(leader, { signal: controller.signal })
    start(other)
    await cluster.advance(5_000)
    controller.abort()
    await cluster.advance(1_500)
    const second = new AbortController()
    start(leader, { signal: second.signal })
    await cluster.advance(5_000)
    assert.ok(leader.isLeader)
    second.abort()
    await cluster.advance(3_000)
    assert.ok(calls.length === 3 && calls[2].peer === other)
    await cluster.advance(10_000)
    assert.deepEqual([other.isLeader, warnings], [true, []])
  })
})

describe("the handlers of requests to 'leader'", () => {
  /** Starts a request whose handler runs until `finish`. Later requests return the leader's id. */
  async function begin(cluster, { cleanupMs = 0, hasWork = true } = {}) {
    const leader = await cluster.leader()
    const other = otherThan(cluster, leader)
    const work = track(cluster, cleanupMs)
    const { promise, resolve: finish } = Promise.withResolvers()
    const signals = []
    for (const peer of cluster.peers) {
      if (hasWork) work.start(peer)
      peer.messages.json.handle('t', (_, { signal }) =>
        signals.push(signal) > 1 ? peer.id : promise,
      )
    }
    const ask = (to = 'leader') => other.messages.json.request(to, 't', null)
    const reply = ask().catch((error) => error)
    await cluster.until(() => signals.length === 1)
    const aborted = () => [signals[0].aborted, work.calls[0]?.leadership.signal.aborted]
    return { ...work, leader, other, finish, ask, reply, aborted }
  }
  const transfer = ({ leader, other }) => leader.transferLeadership(other.id).catch(() => {})
  const drain = ({ leader }) => leader.drain()

  for (const [name, handOver] of Object.entries({ transfer, drain })) {
    it(`end before the function at a ${name}, while new requests wait for the next leader`, async () => {
      await using cluster = await createTestCluster()
      const run = await begin(cluster)
      void handOver(run)
      const later = run.ask()
      await cluster.advance(1_500)
      assert.deepEqual(run.aborted(), [false, false])
      run.finish('done')
      await cluster.advance(700)
      assert.deepEqual([await run.reply, run.aborted()], ['done', [false, true]])
      assert.equal(await settled(cluster, later), run.calls[1].peer.id)
    })

    it(`abort 3 s into a ${name}, and leave the function its 10 s`, async () => {
      await using cluster = await createTestCluster()
      const run = await begin(cluster, { cleanupMs: 9_500 })
      void handOver(run)
      await cluster.advance(2_500)
      assert.deepEqual(run.aborted(), [false, false])
      await cluster.advance(600)
      assert.deepEqual(run.aborted(), [true, true])
      await cluster.until(() => run.calls.length === 2)
      run.assertHandedOver()
      run.finish()
      await settled(cluster, Promise.all(cluster.peers.map((peer) => peer.drain())))
    })
  }

  for (const [name, end] of Object.entries({
    'a stop': (_, leader) => void leader.stop(),
    'a lost lease': (cluster, leader) => cluster.partition(leader),
    "a drain's deadline": (_, leader) => void leader.drain({ timeoutMs: 10 }),
  })) {
    it(`abort with the function at ${name}, also during a transfer`, async () => {
      await using cluster = await createTestCluster()
      const run = await begin(cluster, { cleanupMs: 1_500 })
      void transfer(run)
      end(cluster, run.leader)
      await cluster.advance(1_000)
      assert.deepEqual(run.aborted(), [true, true])
      run.finish()
    })
  }

  it('delay a transfer without whileLeading too, which refuses no request to an id', async () => {
    await using cluster = await createTestCluster()
    const run = await begin(cluster, { hasWork: false })
    void transfer(run)
    assert.equal(await settled(cluster, run.ask(run.leader.id)), run.leader.id)
    await cluster.advance(2_000)
    assert.equal(run.aborted()[0], false)
    await cluster.advance(1_500)
    assert.deepEqual([run.aborted()[0], run.other.isLeader], [true, true])
  })

  it('keep the whole time of a drain that moves no leadership', async () => {
    await using cluster = await createTestCluster()
    const run = await begin(cluster, { hasWork: false })
    void drain(run)
    await cluster.advance(10_000)
    assert.equal(run.aborted()[0], false)
    run.finish()
  })

  it('start again after a failed transfer', async () => {
    await using cluster = await createTestCluster()
    const { leader, other, ask } = await begin(cluster)
    const paused = otherThan(cluster, leader, other)
    cluster.pause(paused)
    void transfer({ leader, other: paused })
    assert.equal(await settled(cluster, ask()), leader.id)
  })
})
