import assert from 'node:assert/strict'
import type { Connection, MultiaddrConnection } from '@libp2p/interface'
import { PendingConnections } from '../../src/auth/pending-connections.ts'
import { zeroCounters } from '../../src/counters.ts'
import { hostMultiaddr } from '../../src/libp2p/transport.ts'
import { until } from '../support/until.ts'

/** A fake inbound connection. */
function incoming(host: string, port: number, bytesRead = 0) {
  const remoteAddr = { toString: () => `${hostMultiaddr(host)}/tcp/${port}` }
  return Object.assign(new EventTarget(), {
    remoteAddr,
    timeline: { open: 0 },
    direction: 'inbound',
    socket: { bytesRead },
    onData: () => {},
    send: () => true,
  })
}

type Incoming = ReturnType<typeof incoming>

function setUp() {
  const counters = zeroCounters()
  const pendingConnections = new PendingConnections(counters)
  const enter = (from: Incoming) => pendingConnections.enter(from as unknown as MultiaddrConnection)
  const as = (from: Incoming) => from as unknown as Connection
  return { counters, pendingConnections, enter, as }
}

describe('pending connections', () => {
  it('are limited per host and in total', () => {
    const { pendingConnections, enter, counters } = setUp()
    for (let i = 0; i < 200; i++) enter(incoming('10.0.0.1', 1_000 + i))
    assert.equal(200 - counters.inboundTurnedAway, 32)
    for (let i = 0; i < 200; i++) enter(incoming(`10.0.1.${i}`, 1_000))
    assert.equal(400 - counters.inboundTurnedAway, 128)
    pendingConnections.close()
    assert.ok(!enter(incoming('10.0.9.9', 1)), 'none is accepted after close')
  })

  it('count an IPv6 network as one host, except for known hosts', () => {
    const { pendingConnections, enter, as } = setUp()
    const enteredOf = (hosts: string[]) =>
      hosts.filter((host, i) => enter(incoming(host, 1_000 + i))).length
    const hundred = (host: (i: string) => string) =>
      Array.from({ length: 100 }, (_, i) => host((i + 1).toString(16)))
    const peer = incoming('2001:db8::abcd', 1_000)
    assert.ok(enter(peer))
    pendingConnections.admitted(as(peer))
    assert.equal(enteredOf(hundred((i) => `2001:db8::${i}`)), 32)
    assert.equal(enteredOf(['2001:db8::1:0:0:1', '2001:db8:0:0:1:2:3:4', '2001:db8::2:3:4']), 0)
    assert.equal(enteredOf(hundred(() => '2001:db8::abcd')), 32, 'a known host has its own slots')
    assert.equal(enteredOf(hundred((i) => `2001:db8:0:1::${i}`)), 32)
    assert.equal(enteredOf(hundred((i) => `::ffff:a00:${i}`)), 64, 'each is a separate IPv4 host')
    pendingConnections.close()
  })

  it('are distinguished when they share a source port, as over QUIC', () => {
    const { pendingConnections, enter, as } = setUp()
    const [one, two] = [incoming('10.0.0.1', 1_000), incoming('10.0.0.1', 1_000)]
    assert.ok(enter(one))
    assert.ok(enter(two))
    pendingConnections.admitted(as(one))
    assert.ok(!pendingConnections.isWaiting(as(one)))
    assert.ok(pendingConnections.isWaiting(as(two)))
    pendingConnections.close()
  })

  it('are aborted, without parsing the excess, if they send too much', () => {
    const { pendingConnections, enter, as } = setUp()
    const read: number[] = []
    const aborted: string[] = []
    const some = ['stranger', 'peer'].map((name, i) =>
      Object.assign(incoming('10.0.0.1', 1_000 + i), {
        onData: ({ byteLength }: Uint8Array) => read.push(byteLength),
        abort: () => aborted.push(name),
      }),
    )
    const [outsider, peer] = some as [(typeof some)[0], (typeof some)[0]]
    for (const one of some) {
      assert.ok(enter(one))
      one.onData(new Uint8Array(1_000))
    }
    pendingConnections.admitted(as(peer))
    for (const one of [outsider, peer]) one.onData(new Uint8Array(500))
    assert.deepEqual([read, aborted], [[1_000, 1_000, 500], ['stranger']])
    pendingConnections.close()
  })

  it('are aborted if they are outbound and send too much', () => {
    const { pendingConnections, as, counters } = setUp()
    const read: number[] = []
    const aborted: string[] = []
    const dial = (name: string) =>
      Object.assign(incoming('10.0.0.1', 7_000), {
        direction: 'outbound',
        onData: ({ byteLength }: Uint8Array) => read.push(byteLength),
        abort: () => aborted.push(name),
      })
    const [outsider, peer] = [dial('stranger'), dial('peer')]
    for (const one of [outsider, peer])
      pendingConnections.dialled(one as unknown as MultiaddrConnection)
    pendingConnections.admittedBy(as(peer))
    for (const one of [outsider, peer]) one.onData(new Uint8Array(10_000))
    assert.deepEqual([read, aborted], [[10_000], ['stranger']])
    assert.equal(counters.inboundTurnedAway, 0)
    pendingConnections.close()
  })

  it('free their slot as soon as they authenticate', () => {
    const { pendingConnections, enter, as } = setUp()
    for (let i = 0; i < 300; i++) {
      const one = incoming('10.0.0.1', 1_000 + i)
      assert.ok(enter(one))
      assert.ok(pendingConnections.isWaiting(as(one)))
      pendingConnections.admitted(as(one))
      assert.ok(!pendingConnections.isWaiting(as(one)))
    }
    pendingConnections.close()
  })

  it('have reserved slots for hosts that authenticated before', () => {
    const { pendingConnections, enter, as } = setUp()
    const peer = incoming('10.0.0.1', 1_000)
    assert.ok(enter(peer))
    pendingConnections.admitted(as(peer))
    const outsiders = (host: string) => {
      let entered = 0
      for (let i = 0; i < 200; i++) if (enter(incoming(host, 2_000 + i))) entered++
      return entered
    }
    const shared = ['10.0.2.1', '10.0.2.2', '10.0.2.3', '10.0.2.4', '10.0.2.5'].map(outsiders)
    assert.deepEqual(shared, [32, 32, 32, 32, 0])
    assert.equal(outsiders('10.0.0.1'), 32, 'only its own slots')
    pendingConnections.close()
    assert.ok(!enter(incoming('10.0.0.1', 1)))
  })

  it('free the kind of slot that they took, even if the host became known meanwhile', () => {
    const { pendingConnections, enter, as } = setUp()
    for (let round = 0; round < 3; round++) {
      const all = Array.from({ length: 128 }, (_, i) => incoming(`10.${round}.1.${i % 64}`, i))
      for (const one of all) assert.ok(enter(one))
      assert.ok(!enter(incoming('10.0.9.9', 1)))
      for (const one of all.slice(0, 64)) pendingConnections.admitted(as(one))
      for (const one of all.slice(64)) one.dispatchEvent(new Event('close'))
    }
    pendingConnections.close()
  })

  it('have reserved slots for the 256 most recently authenticated hosts', () => {
    const { pendingConnections, enter, as } = setUp()
    const admit = (host: string) => {
      const one = incoming(host, 1_000)
      assert.ok(enter(one))
      pendingConnections.admitted(as(one))
    }
    for (let i = 0; i < 256; i++) admit(`10.0.0.${i}`)
    admit('10.0.0.0')
    admit('10.0.1.0')
    for (let i = 0; i < 128; i++) assert.ok(enter(incoming(`10.0.2.${i}`, 2_000)))
    assert.ok(!enter(incoming('10.0.0.1', 2_000)))
    for (const host of ['10.0.0.0', '10.0.0.2', '10.0.0.255', '10.0.1.0']) {
      assert.ok(enter(incoming(host, 2_000)), host)
    }
    pendingConnections.close()
  })

  it('free their slot on close only if they sent nothing', () => {
    const { pendingConnections, enter } = setUp()
    for (let i = 0; i < 300; i++) {
      const one = incoming('10.0.0.1', 1_000 + i)
      assert.ok(enter(one))
      one.dispatchEvent(new Event('close'))
    }
    for (let i = 0; i < 32; i++) {
      const one = incoming('10.0.0.1', 2_000 + i, 30)
      assert.ok(enter(one))
      one.dispatchEvent(new Event('close'))
    }
    assert.ok(!enter(incoming('10.0.0.1', 3_000)))
    pendingConnections.close()
  })

  it('free their slot on timeout', async () => {
    const { pendingConnections, enter, as } = setUp()
    const one = incoming('10.0.0.1', 1_000)
    assert.ok(enter(one))
    assert.ok(pendingConnections.isWaiting(as(one)))
    await until('the timeout has passed', () => !pendingConnections.isWaiting(as(one)))
    assert.ok(enter(one), 'a slot is free again')
    pendingConnections.close()
  })
})
