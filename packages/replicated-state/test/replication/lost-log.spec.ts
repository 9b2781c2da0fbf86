/** A follower rejects entries that it has acknowledged: it has lost them, or the rejection is stale. */
import assert from 'node:assert/strict'
import type { StateEffect } from '../../src/index.ts'
import { Bench, sent } from '../support/harness.ts'
import { timing } from '../support/network.ts'

/** A leader whose follower b has acknowledged all 4 entries. */
function leading(options = {}): Bench {
  const a = new Bench('a', undefined, options)
  a.lead(1)
  a.commitAll()
  for (const peer of ['x', 'y']) open(a, peer)
  a.commitAll()
  assert.equal(a.state.commitIndex, 4)
  return a
}

function open(a: Bench, peer: string) {
  return a.receive<'open-session'>(peer, {
    type: 'open-session',
    bootCounter: 1,
    bootNonce: 'n',
    number: 1,
  })
}

function reject(a: Bench, index: number, hintIndex: number, from = 'b') {
  const hintTerm = hintIndex > 1 ? 1 : 0
  return a.receive<'append-reject'>(from, { type: 'append-reject', index, hintTerm, hintIndex })
}

function reconnect(a: Bench, { hasRestarted }: { hasRestarted: boolean }): void {
  a.step({ type: 'link', peer: 'b', isOpen: false })
  if (hasRestarted) a.step({ type: 'crashed', peer: 'b', bootCounter: 1 })
  a.step({ type: 'link', peer: 'b', isOpen: true })
}

function appendsToB(effects: readonly StateEffect[]) {
  return sent(effects, 'append')
    .filter(({ to }) => to === 'b')
    .map(({ message }) => [message.previousIndex, message.entries.length])
}

const losses = (a: Bench) => a.all.filter(({ type }) => type === 'log-lost')

describe('a follower that rejects entries that it has acknowledged', () => {
  it('gets them again after a restart, and the leader reports the loss once', () => {
    const a = leading()
    reconnect(a, { hasRestarted: true })
    assert.deepEqual(appendsToB(reject(a, 4, 2)), [[2, 2]])
    assert.equal(a.state.commitIndex, 4)
    a.ack('b', 4)
    reconnect(a, { hasRestarted: false })
    reject(a, 4, 2)
    assert.deepEqual(losses(a), [{ type: 'log-lost', peer: 'b', index: 4 }])
  })

  it('gets one probe, however many messages in flight it rejects', () => {
    const a = leading()
    for (const peer of ['u', 'v', 'w']) open(a, peer)
    const probes = [5, 6].flatMap((index) => appendsToB(reject(a, index, 4)))
    assert.deepEqual(probes, [[4, 3]])
  })

  it('gets a large entry again if the probe that carried it is lost, and an older answer arrives', () => {
    const a = leading()
    a.step({ type: 'open-session' })
    a.commitAll()
    a.step({ type: 'link', peer: 'b', isOpen: false })
    const operation = { type: 'set', path: '/a', value: new Uint8Array(100_000) } as const
    a.step({ type: 'operate', operations: [{ id: 1, operation }] })
    assert.deepEqual(appendsToB(a.step({ type: 'link', peer: 'b', isOpen: true })), [[5, 1]])
    a.ack('b', 5)
    assert.deepEqual(appendsToB(a.step({ type: 'tick' }, 1_000)), [[5, 0]])
    a.ack('b', 5)
    assert.deepEqual(appendsToB(a.effects), [[5, 1]])
  })

  it('gets them again without a new link, once its answer is overdue', () => {
    const a = leading()
    open(a, 'z')
    assert.deepEqual(appendsToB(reject(a, 4, 3)), [])
    assert.deepEqual(appendsToB(a.step({ type: 'tick' }, 3 * timing.heartbeatMs)), [[5, 0]])
    assert.deepEqual(appendsToB(reject(a, 5, 3)), [[4, 1]])
    assert.deepEqual(appendsToB(reject(a, 4, 3)), [[3, 2]])
  })

  it('no longer counts toward a commit of those entries', () => {
    const a = leading()
    open(a, 'z')
    a.ack('b', 5)
    reconnect(a, { hasRestarted: true })
    reject(a, 5, 4)
    a.persist()
    assert.equal(a.state.commitIndex, 4, 'only the leader has entry 5')
    a.ack('b', 5)
    assert.equal(a.state.commitIndex, 5)
  })

  it('is ignored if the rejection answers no current probe', () => {
    const a = leading()
    assert.deepEqual(reject(a, 4, 2), [])
    reconnect(a, { hasRestarted: false })
    assert.deepEqual(reject(a, 3, 2), [])
    assert.equal(a.state.leading?.stored('b'), 4)
  })

  it('is not reported if a delayed rejection only looks like the answer to a probe', () => {
    const a = leading()
    reconnect(a, { hasRestarted: false })
    reject(a, 4, 2)
    a.ack('b', 4)
    assert.deepEqual(losses(a), [])
    assert.equal(a.state.leading?.stored('b'), 4)
  })
})

describe('the progress of a follower that gets a snapshot', () => {
  function sending() {
    const a = leading({ compaction: { keptEntries: 1, keptBytes: 1 }, isDurable: false })
    const [first] = sent(reject(a, 1, 1, 'c'), 'snapshot-chunk').concat(
      sent(a.all, 'snapshot-chunk'),
    )
    assert.ok(first !== undefined)
    const { lastTerm, lastIndex, total } = first.message
    /** Answers a probe, and returns whether the leader saw progress. */
    const advances = (offset: number) => {
      a.step({ type: 'tick' }, 3 * timing.heartbeatMs)
      const before = a.state.leading?.advancesOf('c')
      a.receive<'snapshot-ack'>('c', { type: 'snapshot-ack', lastTerm, lastIndex, offset })
      return a.state.leading?.advancesOf('c') !== before
    }
    return { advances, total }
  }

  it('advances while bytes arrive, and while the follower reads them', () => {
    const { advances, total } = sending()
    assert.deepEqual([1, 1, 2, total, total].map(advances), [true, false, true, true, true])
  })

  it('advances after one failed installation, but not after two', () => {
    const { advances, total } = sending()
    const offsets = [total, 0, 1, total, 0, 1, total]
    assert.deepEqual(offsets.map(advances), [true, false, true, true, false, false, false])
  })
})
