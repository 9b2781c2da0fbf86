import assert from 'node:assert/strict'
import { SeedList } from '../../src/join/seeds.ts'
import { UnverifiedPeers } from '../../src/join/unverified-peers.ts'
import { member } from '../support/single-machine.ts'

const options = { retryMs: 200, slowestMs: 5_000, patienceMs: 300_000 }

describe('SeedList', () => {
  it('sends a join at once, retries with backoff, and eventually stops', () => {
    const joiner = new SeedList(options)
    joiner.discover('h:1', 1, 0)
    const asked: number[] = []
    for (let at = joiner.deadline(); at !== undefined; at = joiner.deadline()) {
      if (joiner.due(at, 4).length > 0) asked.push(at)
    }
    assert.deepEqual(asked.slice(0, 4), [0, 200, 400, 600])
    const gaps = asked.slice(1).map((at, n) => at - (asked[n] ?? 0))
    assert.equal(gaps[4], 200)
    assert.equal(gaps[5], 400)
    assert.equal(Math.max(...gaps), 5_000)
    assert.ok((asked.at(-1) ?? 0) > 290_000)
    assert.equal(joiner.size, 0)
  })

  it('an answer names the address by its sequence', () => {
    const joiner = new SeedList(options)
    joiner.discover('h:1', 1, 0)
    joiner.discover('h:2', 2, 0)
    joiner.answered(1)
    assert.deepEqual(
      joiner.due(0, 4).map(({ address }) => address),
      ['h:2'],
    )
  })

  it('does not reset the backoff when an address is discovered again', () => {
    const joiner = new SeedList(options)
    joiner.discover('h:1', 1, 0)
    joiner.due(0, 4)
    joiner.discover('h:1', 2, 10)
    assert.equal(joiner.deadline(), 200)
  })

  it('reports whether an address has had no time to answer yet', () => {
    const joiner = new SeedList(options)
    assert.ok(!joiner.hasFresh(0))
    joiner.discover('h:1', 1, 0)
    joiner.discover('h:2', 2, 0)
    joiner.due(0, 1)
    assert.ok(joiner.hasFresh(200), 'the second one was not asked')
    joiner.due(200, 1)
    assert.ok(joiner.hasFresh(399))
    assert.ok(!joiner.hasFresh(400))
  })

  it('is bounded: a new address replaces the one with the most failed attempts', () => {
    const joiner = new SeedList(options)
    joiner.discover('old:1', 1, 0)
    joiner.due(0, 4)
    for (let n = 1; n < 64; n++) joiner.discover(`h:${n}`, n + 1, 1)
    joiner.discover('new:1', 100, 1)
    assert.equal(joiner.size, 64)
    const addresses: string[] = []
    for (let at = 300; at < 5_000; at += 200) {
      const due = joiner.due(at, 4)
      assert.ok(due.length <= 4, 'few are asked at a time')
      for (const { address } of due) addresses.push(address)
    }
    assert.ok(addresses.includes('new:1') && !addresses.includes('old:1'))
  })
})

describe('UnverifiedPeers', () => {
  it('asks relays again when the record of a peer arrives after their acks', () => {
    const introductions = new UnverifiedPeers({ probeTimeoutMs: 100 })
    const unknownPeer = { id: 'm1', address: 'h:1', sequence: 1, isOwnWord: false }
    introductions.add({ ...unknownPeer, member: undefined }, 0)
    const asked: boolean[] = []
    const ask = (now: number) =>
      asked.push(...introductions.due(now).ask.map(({ isIndirect }) => isIndirect))
    for (let now = 0; now < 3_000; now += 100) ask(now)
    assert.deepEqual(asked, [false, false, false, false, true])
    const known = { ...member(1), address: 'h:1' }
    for (const now of [3_000, 3_100]) {
      introductions.add({ ...unknownPeer, member: known }, now)
      ask(now)
    }
    assert.deepEqual(asked.slice(5), [true])
    assert.equal(introductions.answer(1, 'm1'), known)
  })

  const who = { id: 'm1', address: 'h:1', sequence: 4, member: member(1), isOwnWord: false }

  it('pings directly, then also through relays, then stops', () => {
    const introductions = new UnverifiedPeers({ probeTimeoutMs: 100 })
    introductions.add(who, 0)
    const indirect: boolean[] = []
    let silent: string[] = []
    for (let at = introductions.deadline(); at !== undefined; at = introductions.deadline()) {
      const due = introductions.due(at)
      for (const { isIndirect } of due.ask) indirect.push(isIndirect)
      silent = due.silent
    }
    assert.deepEqual(indirect, [false, false, false, false, true])
    assert.deepEqual(silent, ['m1'])
    assert.equal(introductions.size, 0)
  })

  it('pings a few at a time, newest first, and waits long for a late answer', () => {
    const introductions = new UnverifiedPeers({ probeTimeoutMs: 100 })
    for (let n = 0; n < 25; n++) introductions.add({ ...who, id: `m${n}`, sequence: n + 1 }, 0)
    const asked = (at: number) => introductions.due(at).ask.map(({ id }) => id)
    const names = (from: number, to: number) =>
      Array.from({ length: from - to + 1 }, (_, i) => `m${from - i}`)
    assert.deepEqual(asked(0), names(24, 15))
    assert.deepEqual(asked(50), [])
    assert.equal(introductions.deadline(), 100)
    assert.deepEqual(asked(100), names(14, 5))
    assert.deepEqual(asked(200), [...names(4, 0), ...names(24, 20)], 'once more, as some are lost')
    for (let at = 300; at < 7_000; at += 100) introductions.due(at)
    assert.deepEqual(introductions.answer(25, 'm24'), member(1), 'a late answer still counts')
  })

  it('accepts the reported record once the peer answers the matching ping', () => {
    const introductions = new UnverifiedPeers({ probeTimeoutMs: 100 })
    introductions.add({ ...who, member: undefined }, 0)
    assert.equal(introductions.answer(4, 'm1'), undefined, 'no record was reported yet')
    introductions.add({ ...who, sequence: 9 }, 0)
    assert.equal(introductions.answer(9, 'm1'), undefined, 'never asked')
    assert.deepEqual(introductions.answer(4, 'm1'), member(1))
  })

  it('is bounded', () => {
    const introductions = new UnverifiedPeers({ probeTimeoutMs: 100 })
    for (let n = 0; n < 300; n++) introductions.add({ ...who, id: `x${n}` }, 0)
    assert.equal(introductions.size, 256)
    for (let n = 300; n < 600; n++) {
      introductions.add({ ...who, id: `x${n}`, sequence: n, isOwnWord: true }, 0)
    }
    assert.equal(introductions.size, 256)
    assert.ok(introductions.answer(599, 'x599'), 'a peer that reports itself replaces the oldest')
    assert.equal(introductions.answer(4, 'x255'), undefined)
  })

  it('restarts verification at the address of a newer record', () => {
    const introductions = new UnverifiedPeers({ probeTimeoutMs: 100 })
    introductions.add(who, 0)
    for (let at = 0; at < 400; at += 100) introductions.due(at)
    introductions.add({ ...who, address: 'h:0', member: member(1, { address: 'h:0' }) }, 310)
    assert.deepEqual(introductions.due(310).ask, [], 'at equal rank the second address waits')
    const later = member(1, { address: 'h:2', incarnation: 2 })
    introductions.add({ ...who, address: 'h:2', member: later }, 320)
    const [ask] = introductions.due(320).ask
    assert.deepEqual([ask?.address, ask?.isIndirect], ['h:2', false])
    assert.deepEqual(introductions.answer(4, 'm1'), later)
  })
})
