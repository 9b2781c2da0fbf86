import assert from 'node:assert/strict'
import { economyTiming, lanTiming, type PeerId } from '@quorate/kernel'
import { Relay } from '../../src/connections/relay.ts'
import { Detour } from '../../src/wire/generated/frame.js'

const { heartbeatMs } = lanTiming
/**
 * A peer is missing after three unanswered heartbeats, and probed twenty heartbeats later. Checks
 * run every second heartbeat.
 */
const patienceMs = 27 * heartbeatMs
const renewalMs = 20 * heartbeatMs
const frame = Uint8Array.of(1, 2, 3)

/** The peers a, b, c and d, linked as `open` specifies. Messages arrive immediately. */
class Bench {
  now = 0
  leader: PeerId = 'a'
  readonly dead = new Set<PeerId>()
  /** Each direction of a broken path, as `from to`. */
  readonly cut = new Set<string>()
  /** The closed links, as `from to`. A link on a broken path may still be open. */
  readonly closed = new Set<string>()
  /** The peers that each peer keeps links to. */
  readonly wanted = new Map<PeerId, Set<PeerId>>()
  readonly told: string[] = []
  readonly arrived: string[] = []
  messages = 0
  /** For each peer, the send time of the last heartbeat it acknowledged. */
  readonly #answered = new Map<PeerId, number>()
  readonly #peers = new Map<PeerId, Relay>()

  constructor() {
    const ids = ['a', 'b', 'c', 'd']
    for (const id of ids) {
      const wanted = new Set(ids.filter((other) => other !== id))
      this.wanted.set(id, wanted)
      const links = {
        wanted,
        isOpen: (peer: PeerId) => !this.closed.has(`${id} ${peer}`),
      }
      const detours = new Relay({
        timing: lanTiming,
        bootCounter: 1,
        links,
        isAlive: (peer) => !this.dead.has(peer),
        isSilent: (peer) =>
          this.leader === id && this.now - (this.#answered.get(peer) ?? 0) >= 3 * heartbeatMs,
        others: () => ids.filter((other) => other !== id),
        demand: (peer) => this.closed.delete(`${id} ${peer}`),
        send: (to, message) => this.#send(id, to, Detour.decode(message)),
        mark: () => {},
        onReachability: (peer, isReached) =>
          this.told.push(`${id} ${isReached ? 'reaches' : 'has lost'} ${peer}`),
      })
      this.#peers.set(id, detours)
    }
  }

  of(id: PeerId): Relay {
    return this.#peers.get(id) as Relay
  }

  /** The peers that have a link to it see that link close. */
  kill(peer: PeerId): void {
    this.dead.add(peer)
    for (const id of ['a', 'b']) {
      this.closed.add(`${id} ${peer}`)
      this.of(id).closed(peer)
    }
  }

  cutBothWays(a: PeerId, b: PeerId): void {
    this.cut.add(`${a} ${b}`).add(`${b} ${a}`)
  }

  run(forMs: number): void {
    for (const until = this.now + forMs; this.now < until; this.now += 10) {
      if (this.now % heartbeatMs === 0) this.#beat()
      for (const [id, detours] of this.#peers) {
        const lookAt = detours.deadline(id === this.leader) ?? Number.POSITIVE_INFINITY
        if (!this.dead.has(id) && lookAt <= this.now) detours.tick(this.now)
      }
    }
  }

  #beat(): void {
    for (const id of this.#peers.keys()) {
      const isThere = this.#arrives(this.leader, id) && this.#arrives(id, this.leader)
      if (isThere) this.#answered.set(id, this.now)
    }
  }

  /** Whether a frame from that peer arrives immediately, by any route. */
  #arrives(from: PeerId, to: PeerId): boolean {
    const via = this.of(from).via(to)
    const isWell = (a: PeerId, b: PeerId) =>
      !this.cut.has(`${a} ${b}`) && !this.closed.has(`${a} ${b}`) && !this.dead.has(b)
    return via === undefined ? isWell(from, to) : isWell(from, via) && isWell(via, to)
  }

  #send(from: PeerId, to: PeerId, message: Detour): void {
    this.messages++
    assert.ok(!this.closed.has(`${from} ${to}`), 'messages are sent only on open links')
    if (this.cut.has(`${from} ${to}`) || this.dead.has(to)) return
    const carried = this.of(to).on(from, message, this.now)
    if (carried !== undefined) this.arrived.push(`${to} from ${carried.from}`)
  }
}

describe('relay', () => {
  it('sends nothing while all peers reach each other', () => {
    const bench = new Bench()
    bench.run(10_000)
    assert.equal(bench.messages, 0)
    assert.equal(bench.of('a').carry('b', frame), false)
  })

  it('routes around a silent path in both directions until it recovers', () => {
    const bench = new Bench()
    bench.run(1_000)
    bench.cutBothWays('a', 'b')
    bench.run(patienceMs)
    assert.equal(bench.of('a').carry('b', frame), true)
    assert.equal(bench.of('b').carry('a', frame), true)
    assert.deepEqual(bench.arrived, ['b from a', 'a from b'])
    bench.run(60_000)
    assert.notEqual(bench.of('a').via('b'), undefined)
    bench.cut.clear()
    bench.run(renewalMs + patienceMs)
    assert.equal(bench.of('a').via('b'), undefined)
    assert.equal(bench.of('b').via('a'), undefined)
    assert.deepEqual(bench.told, [], 'there was a link all the time')
  })

  it('reaches a peer to which no link opens, regardless of the leader', () => {
    const bench = new Bench()
    bench.leader = 'd'
    bench.cutBothWays('a', 'b')
    bench.closed.add('a b').add('b a')
    bench.run(2 * patienceMs + 10)
    assert.deepEqual(bench.told.toSorted(), ['a reaches b', 'b reaches a'])
    bench.run(10_000)
    assert.equal(bench.told.length, 2)
  })

  it('switches to another relay when the current one is gone', () => {
    const bench = new Bench()
    bench.cutBothWays('a', 'b')
    bench.run(2 * patienceMs + 10)
    const via = bench.of('a').via('b') as PeerId
    bench.kill(via)
    bench.run(2 * patienceMs + 10)
    const other = bench.of('a').via('b')
    assert.notEqual(other, undefined)
    assert.notEqual(other, via)
  })

  it('switches just as quickly after a long time', () => {
    for (let offset = 0; offset < renewalMs; offset += 100) {
      const bench = new Bench()
      bench.cutBothWays('a', 'b')
      bench.run(5_000 + offset)
      const via = bench.of('a').via('b') as PeerId
      bench.kill(via)
      bench.run(2 * patienceMs + 10)
      assert.notEqual(bench.of('a').via('b'), undefined, `${offset} ms later`)
    }
  })

  it('ends the route and reports it when no relay answers', () => {
    const bench = new Bench()
    bench.closed.add('a b').add('b a')
    bench.cutBothWays('a', 'b')
    bench.run(patienceMs)
    bench.told.length = 0
    for (const other of ['c', 'd']) bench.cutBothWays('b', other)
    bench.run(4 * renewalMs)
    assert.deepEqual(bench.told.toSorted(), ['a has lost b', 'b has lost a'])
  })

  it('keeps the route while either peer wants the other', () => {
    const bench = new Bench()
    bench.leader = 'd'
    bench.closed.add('a b').add('b a')
    bench.cutBothWays('a', 'b')
    bench.run(2 * patienceMs + 10)
    bench.wanted.get('a')?.delete('b')
    bench.run(10 * renewalMs)
    assert.notEqual(bench.of('a').via('b'), undefined)
    bench.wanted.get('b')?.delete('a')
    bench.run(4 * renewalMs)
    const { messages } = bench
    bench.run(10 * renewalMs)
    assert.deepEqual([bench.of('a').via('b'), bench.of('b').via('a')], [undefined, undefined])
    assert.equal(bench.messages, messages)
  })

  it('keeps no route to a peer that is gone', () => {
    const bench = new Bench()
    bench.dead.add('b')
    for (const id of ['a', 'c', 'd']) bench.closed.add(`${id} b`)
    bench.run(10_000)
    assert.equal(bench.messages, 0)
    // A message that was relayed earlier arrives late.
    bench.of('a').on('c', Detour.decode(Detour.encode({ from: 'b', frame })), bench.now)
    assert.equal(bench.of('a').via('b'), undefined)
    assert.deepEqual(bench.arrived, [])
  })

  it('gives a relay no more than a link can take at once', () => {
    const bench = new Bench()
    bench.cutBothWays('a', 'b')
    bench.run(patienceMs)
    const mebibyte = new Uint8Array(2 ** 20)
    for (let i = 0; i < 20; i++) assert.equal(bench.of('a').carry('b', mebibyte), true)
    assert.equal(bench.arrived.length, 4)
    bench.run(patienceMs)
    bench.of('a').carry('b', mebibyte)
    assert.equal(bench.arrived.length, 5)
  })

  it('forwards frames over a link that was only slow', () => {
    const bench = new Bench()
    bench.cutBothWays('a', 'b')
    while (bench.of('a').via('b') === undefined) bench.run(10)
    bench.cut.clear()
    bench.of('a').on('c', Detour.decode(Detour.encode({ to: 'b', frame })), bench.now)
    assert.deepEqual(bench.arrived, ['b from c'])
  })

  it('becomes no relay before it has a link back', () => {
    const bench = new Bench()
    const probe = () => bench.of('c').on('a', Detour.decode(Detour.encode({ to: 'b' })), 0)
    bench.closed.add('c a')
    probe()
    assert.equal(bench.of('b').via('a'), undefined)
    bench.closed.clear()
    probe()
    assert.equal(bench.of('b').via('a'), 'c')
  })

  it('uses one intermediate peer, never two', () => {
    const bench = new Bench()
    bench.cutBothWays('a', 'b')
    bench.run(2 * patienceMs + 10)
    const { messages } = bench
    const question = Detour.decode(Detour.encode({ to: 'b', frame }))
    bench.of('a').on('c', question, bench.now)
    assert.equal(bench.messages, messages)
  })

  /** This happens after every stall of the leader: it sent no heartbeats, so no peer answered. */
  it('sends few probes when all peers are missing at once', () => {
    const ids = Array.from({ length: 100 }, (_, i) => `peer-${i}`)
    let messages = 0
    const detours = new Relay({
      timing: lanTiming,
      bootCounter: 1,
      links: { wanted: new Set(ids), isOpen: () => true },
      isAlive: () => true,
      isSilent: () => true,
      others: () => ids,
      demand: () => {},
      send: () => messages++,
      mark: () => {},
      onReachability: () => {},
    })
    detours.tick(0)
    detours.tick(patienceMs)
    assert.ok(messages > 0 && messages <= 10 * ids.length, `${messages} messages in one step`)
  })
})

describe('the search for a relay', () => {
  function firstTries(timing) {
    let now = 0
    const [probes, dials] = [[], []]
    const relay = new Relay({
      timing,
      bootCounter: 1,
      links: { wanted: new Set(['leader', 'voter']), isOpen: (peer) => peer === 'voter' },
      isAlive: () => true,
      isSilent: () => false,
      others: () => ['leader', 'voter', 'learner'],
      demand: () => dials.push(now),
      send: () => probes.push(now),
      mark() {},
      onReachability() {},
    })
    for (; now < 3_000; now += 50) relay.tick(now)
    return { probedAt: probes[0], dialledAt: dials[0] }
  }

  it('dials no other member before the linked peers have had time to answer', () => {
    const { probedAt, dialledAt } = firstTries(lanTiming)
    assert.ok(dialledAt - probedAt >= 500, `probed at ${probedAt}, dialled at ${dialledAt}`)
  })

  it('tries all members at once with slow heartbeats, or the session would end first', () => {
    assert.deepEqual(firstTries(economyTiming), { probedAt: 1_000, dialledAt: 1_000 })
  })
})
