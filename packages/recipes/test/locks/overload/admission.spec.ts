/** A peer that gets more lock calls than the log can serve, each for another name. */
import assert from 'node:assert/strict'
import { setFlagsFromString } from 'node:v8'
import { runInNewContext } from 'node:vm'
import type { Peer } from '@quorate/peer'
import { lock } from '@quorate/recipes'
import { Load } from './load.ts'

describe('a peer with too many lock calls', function () {
  this.timeout(120_000)
  let load: Load
  let peer: Peer
  let names = 0
  const fresh = () => lock(peer, `name-${names++}`)
  const times = (count, call) => Array.from({ length: count }, (_, i) => call(i))

  beforeEach(async () => {
    load = await Load.start(20)
    peer = load.peers.find(({ isLeader }) => !isLeader)
  })
  afterEach(() => load[Symbol.dispose]())

  it('writes nothing for a call that gives up before its turn', async () => {
    const before = load.revision
    const calls = times(3_000, () => fresh().run(assert.fail, { waitMs: 15 }))
    for (const { reason } of await load.done(Promise.allSettled(calls))) {
      assert.deepEqual([reason.code, reason.outcome], ['ERR_QUORATE_WAIT_TIMEOUT', 'not-applied'])
    }
    await load.cluster.run(2_000)
    assert.ok(load.revision - before < 1_000, `${load.revision - before} writes`)
    assert.deepEqual(peer.state.local.children('/recipes').names, [])
  })

  it('makes no signal for such a call', async () => {
    const original = AbortController
    let made = 0
    globalThis.AbortController = class extends original {
      number = ++made
    }
    try {
      const calls = times(10_000, () => fresh().run(assert.fail, { waitMs: 15 }))
      await load.done(Promise.allSettled(calls))
    } finally {
      globalThis.AbortController = original
    }
    assert.ok(made < 5_000, `${made} signals`)
  })

  it('lets a release overtake the waiting calls, but not an earlier write', async () => {
    const held = await load.done(lock(peer, 'held').acquire())
    let served = 0
    const calls = times(3_000, () => fresh().run(() => served++))
    await load.cluster.run(10)
    const writes = times(2_000, (i) => peer.state.text.set('/guarded', `${i}`))
    await load.done(held.release())
    assert.equal(peer.state.text.local.get('/guarded').value, '1999')
    assert.ok(served <= 512, `${served} calls came first`)
    await load.done(Promise.all([...calls, ...writes]))
  })

  it('accepts a burst of 32,768 calls of every kind, and refuses more without blocking a loop of retries', async () => {
    load.cluster.isolate(load.cluster.members[load.peers.indexOf(peer)])
    const caller = new AbortController()
    const { signal } = caller
    const kinds = ['run', 'tryRun', 'acquire', 'tryAcquire']
    const call = (kind) =>
      kind.endsWith('un') ? fresh()[kind](assert.fail, { signal }) : fresh()[kind]({ signal })
    const accepted = Promise.allSettled(times(32_768, (i) => call(kinds[i % 4])))
    for (const kind of kinds) {
      const askedAt = load.now
      const refusal = { code: 'ERR_QUORATE_OVERLOADED', outcome: 'not-applied' }
      await assert.rejects(load.done(call(kind)), refusal)
      assert.ok(load.now > askedAt)
    }
    caller.abort('mine')
    const reasons = (await load.done(accepted)).map(({ reason }) => reason)
    assert.deepEqual(new Set(reasons), new Set(['mine']))
  })

  it('keeps nothing of the calls that give up while others fill all slots', async () => {
    setFlagsFromString('--expose-gc')
    const collect: () => void = runInNewContext('gc')
    load.cluster.isolate(load.cluster.members[load.peers.indexOf(peer)])
    const patient = new AbortController()
    const stuck = Promise.allSettled(times(256, () => fresh().acquire({ signal: patient.signal })))
    const giveUp = async () => {
      const callers = times(100, () => new AbortController())
      const calls = callers.map(({ signal }) => fresh().acquire({ signal }))
      const reasons = Promise.all(calls.map((call) => call.catch((reason) => new WeakRef(reason))))
      for (const caller of callers) caller.abort({})
      return await load.done(reasons)
    }
    const reasons = []
    for (let round = 0; round < 10; round++) reasons.push(...(await giveUp()))
    await load.cluster.run(1)
    collect()
    const kept = reasons.filter((reason) => reason.deref() !== undefined).length
    patient.abort()
    await load.done(stuck)
    assert.ok(kept < 10, `${kept} calls are kept`)
  })

  it('keeps a leader that stalls while thousands of its calls wait', async () => {
    const leader = load.peers.find(({ isLeader }) => isLeader)
    const { process } = load.cluster.members[load.peers.indexOf(leader)].run
    const { term } = leader.leader
    const calls = times(8_000, (i) => lock(leader, `own-${i}`).run(() => {}))
    await load.cluster.run(800)
    process.pause()
    await load.cluster.run(900)
    process.resume()
    await load.done(Promise.all(calls))
    assert.deepEqual([leader.isLeader, leader.leader.term], [true, term])
    await load.cluster.run(5_000)
    assert.equal(leader.inspect().electionTimeoutMs, 400)
  })

  it('keeps the election timeout for a burst that is soon served', async () => {
    const leader = load.peers.find(({ isLeader }) => isLeader)
    await load.done(Promise.all(times(2_000, (i) => lock(leader, `own-${i}`).run(() => {}))))
    assert.equal(leader.inspect().electionTimeoutMs, 400)
  })

  it('takes an outage for no overload', async () => {
    load.cluster.isolate(load.cluster.members[load.peers.indexOf(peer)])
    await load.cluster.until('it lacks a quorum', () => !peer.quorum.isAvailable)
    const call = (_, work) => fresh().run(work, { waitMs: 300 })
    const outcomes = await load.offer(call, { workMs: 0, peers: [peer], rate: 1_500, forMs: 1_000 })
    for (const { error } of outcomes) assert.match(error.message, /there is no quorum/)
  })
})
