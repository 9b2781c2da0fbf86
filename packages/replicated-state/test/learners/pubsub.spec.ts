import assert from 'node:assert/strict'
import type { Term } from '@quorate/kernel'
import type { Entry, Operation, StateEffect, StateMark, StateMessage } from '../../src/index.ts'
import { registrationMs } from '../../src/learners/learners.ts'
import { maxPublishedEntryBytes, targetPublishedBytes } from '../../src/limits.ts'
import { encodeEntry } from '../../src/wire/entry-codec.ts'
import { Bench, cluster, noop, sent, wideWindows } from '../support/harness.ts'
import { timing } from '../support/network.ts'

type Append = StateMessage & { type: 'append' }

function published(effects: readonly StateEffect[]): Append[] {
  return effects.flatMap((effect) =>
    effect.type === 'publish' && effect.message.type === 'append' ? [effect.message] : [],
  )
}

/** Everything that goes to the learner by stream. */
function streamed(effects: readonly StateEffect[]): Append[] {
  return sent(effects, 'append').flatMap(({ to, message }) => (to === 'x' ? [message] : []))
}

function marks(bench: Bench, mark: StateMark): number {
  return bench.all.filter((effect) => effect.type === 'mark' && effect.mark === mark).length
}

/** The leader a and the learner x. Both use pubsub unless the options disable it for one. */
class Leading extends Bench {
  constructor({ gossip = true, listens = true, keptEntries = 1_000, ...options } = {}) {
    const compaction = { keptEntries, keptBytes: 1_000_000_000 }
    super('a', undefined, { gossip, compaction, ...options })
    this.lead(1)
    this.receive<'follow'>('x', { type: 'follow', lastTerm: 0, lastIndex: 1, listens })
    this.ack('b', 1)
    this.ack('c', 1)
    this.step({ type: 'open-session' })
    // A learner without a session is joining, and stays on the stream.
    const boot = { bootCounter: 1, bootNonce: 'x1' }
    this.receive<'open-session'>('x', { type: 'open-session', ...boot, number: 1 })
    this.commitAll()
    // The learner keeps up: at this point it has been sent everything.
    this.answer()
    this.answer()
    this.all.length = 0
  }

  /** The learner has stored, and applied, all that is committed. */
  answer(): readonly StateEffect[] {
    const { commitIndex: index } = this.state
    const ack = { type: 'append-ack', index, persisted: index, commit: index } as const
    return this.receive<'append-ack'>('x', ack)
  }

  write(operation: Operation = { type: 'set', path: '/a', value: new Uint8Array([1]) }): void {
    this.step({ type: 'operate', operations: [{ id: ++this.#id, operation }] })
  }
  #id = 0
}

describe('a leader with pubsub', () => {
  it('stops publishing when the registrations of its listeners have expired', () => {
    const bench = new Leading()
    bench.write()
    bench.commitAll()
    assert.equal(published(bench.all).length, 1)
    bench.all.length = 0
    bench.step({ type: 'tick' }, registrationMs(timing))
    bench.write()
    bench.commitAll()
    assert.deepEqual(published(bench.all), [])
  })

  it('publishes what is committed, once, and sends it to no learner that listens', () => {
    const bench = new Leading()
    bench.write()
    assert.deepEqual(published(bench.all), [], 'nothing that is not committed')
    const { commitIndex } = bench.state
    bench.commitAll()
    bench.commitAll('c')
    const [message, ...others] = published(bench.all)
    assert.equal(others.length, 0)
    assert.equal(message?.previousIndex, commitIndex)
    assert.equal(message.commit, commitIndex + 1)
    assert.equal(message.entries.length, 1)
    assert.equal(message.probe, false)
    assert.equal(message.term, 1)
    assert.equal(message.cluster, cluster)
    assert.deepEqual(streamed(bench.all), [])
  })

  it('publishes nothing while no learner listens, and does not publish it later', () => {
    for (const setting of [{ gossip: false }, { listens: false }]) {
      const bench = new Leading(setting)
      bench.write()
      bench.commitAll()
      assert.deepEqual(published(bench.all), [])
      assert.equal(streamed(bench.all)[0]?.entries.length, 1, 'it is streamed immediately')
      if (setting.gossip === false) continue
      bench.receive<'follow'>('x', { type: 'follow', lastTerm: 1, lastIndex: 5, listens: true })
      assert.deepEqual(published(bench.all), [])
    }
  })

  it('cuts a range into messages of a bounded size, and leaves out what is too large', () => {
    const bench = new Leading(wideWindows)
    const size = targetPublishedBytes / 2
    for (let i = 0; i < 5; i++) {
      bench.write({ type: 'set', path: `/${i}`, value: new Uint8Array(size) })
    }
    const value = new Uint8Array(maxPublishedEntryBytes)
    bench.write({ type: 'set', path: '/large', value })
    bench.write()
    bench.commitAll()
    const counts = published(bench.all).map(({ entries }) => entries.length)
    assert.deepEqual(counts, [1, 1, 1, 1, 1, 1])
    assert.equal(marks(bench, 'gossip-too-large'), 1)
    const last = published(bench.all).at(-1)
    assert.equal(
      last?.previousIndex,
      bench.state.commitIndex - 1,
      'publishing continues after the large entry',
    )
  })

  it('sends a learner an empty probe two heartbeats after an unacknowledged commit', () => {
    const bench = new Leading()
    bench.step({ type: 'tick' }, 1_000)
    bench.all.length = 0
    bench.write()
    bench.commitAll()
    bench.step({ type: 'tick' }, 99)
    assert.deepEqual(streamed(bench.all), [])
    assert.equal(bench.state.deadline(), bench.now + 1)
    bench.step({ type: 'tick' }, 1)
    const [question, ...others] = streamed(bench.all)
    assert.equal(others.length, 0)
    assert.equal(question?.previousIndex, bench.state.commitIndex)
    assert.equal(question.probe, true)
    assert.deepEqual(question.entries, [])
    bench.answer()
    bench.step({ type: 'tick' }, 5)
    assert.equal(streamed(bench.all).length, 1, 'the learner is up to date')
    bench.write()
    assert.equal(streamed(bench.all).length, 1, 'and stays on pubsub')
  })

  it('waits for no answer about what it has not sent', () => {
    const bench = new Leading()
    bench.write()
    bench.answer()
    bench.step({ type: 'tick' }, 150)
    assert.deepEqual(streamed(bench.all), [])
  })

  it('streams the entries that a learner lacks, and keeps streaming for a while', () => {
    const bench = new Leading()
    const held = bench.state.commitIndex
    bench.write()
    bench.write()
    bench.commitAll()
    bench.step({ type: 'tick' }, 100)
    bench.all.length = 0
    const index = bench.state.commitIndex
    const reject = { type: 'append-reject', index, hintTerm: 1, hintIndex: held } as const
    bench.receive<'append-reject'>('x', reject)
    assert.deepEqual(
      streamed(bench.all).map(({ previousIndex, entries }) => [previousIndex, entries.length]),
      [[held, 2]],
    )
    bench.answer()
    bench.all.length = 0
    bench.write()
    assert.equal(streamed(bench.all)[0]?.entries.length, 1, 'pubsub has failed')
    bench.commitAll()
    bench.answer()
    bench.step({ type: 'tick' }, 1_000)
    bench.write()
    bench.commitAll()
    bench.answer()
    bench.all.length = 0
    bench.write()
    assert.deepEqual(streamed(bench.all), [], 'pubsub is tried again')
  })

  it('retries an unanswered probe after the usual timeout', () => {
    const bench = new Leading()
    bench.write()
    bench.commitAll()
    bench.step({ type: 'tick' }, 100)
    bench.step({ type: 'tick' }, 149)
    assert.equal(streamed(bench.all).length, 1)
    bench.step({ type: 'tick' }, 1)
    assert.equal(streamed(bench.all).length, 2)
  })

  it('does not send a snapshot to a learner only because the log was compacted meanwhile', () => {
    const bench = new Leading({ keptEntries: 2 })
    for (let i = 0; i < 20; i++) {
      bench.write()
      bench.commitAll()
    }
    assert.ok(marks(bench, 'log-compacted') > 0)
    bench.step({ type: 'tick' }, 100)
    assert.deepEqual(
      sent(bench.all, 'snapshot-chunk').filter(({ to }) => to === 'x'),
      [],
    )
    assert.equal(streamed(bench.all).length, 1)
  })
})

/** Delivers entries after `previousIndex` as published by this term's leader. */
function gossip(bench: Bench, previousIndex: number, entries: Entry[], previousTerm: Term = 1) {
  const message: StateMessage = {
    type: 'append',
    previousTerm,
    previousIndex,
    entries: entries.map((entry) => ({ entry, bytes: encodeEntry(entry) })),
    commit: previousIndex + entries.length,
    probe: false,
    term: bench.term,
    cluster,
  }
  return bench.step({ type: 'gossip', from: 'a', message })
}

describe('a learner', () => {
  function learner(): Bench {
    const bench = new Bench('x', undefined, { gossip: true })
    bench.follow('a', 1)
    bench.append('a', 1, 0, [noop(1)], 2)
    bench.persist()
    bench.all.length = 0
    return bench
  }

  it('listens once it knows its voters; a voter or a peer without pubsub does not', () => {
    const listens = (bench: Bench) =>
      bench.all.flatMap((effect) => (effect.type === 'listen' ? [effect.isListening] : []))
    assert.deepEqual(listens(new Bench('x', undefined, { gossip: true })), [true])
    assert.deepEqual(listens(new Bench('x')), [])
    assert.deepEqual(listens(new Bench('a', undefined, { gossip: true })), [])
    const nobody = { values: new Map(), entries: [], firstIndex: 1 }
    assert.deepEqual(listens(new Bench('x', nobody, { gossip: true })), [])
  })

  it('says in its follow request whether it listens', () => {
    for (const gossip of [true, false]) {
      const bench = new Bench('x', undefined, { gossip })
      const [follow] = sent(bench.all, 'follow')
      assert.equal(follow?.message.listens, gossip)
    }
  })

  it('stores and applies matching entries without acknowledging them, even once stored', () => {
    const bench = learner()
    gossip(bench, 2, [noop(1), noop(1)])
    assert.equal(bench.state.appliedIndex, 4)
    assert.equal(bench.tokens.length, 1)
    bench.persist()
    assert.equal(marks(bench, 'gossip-taken'), 1)
    assert.deepEqual(
      bench.all.filter(({ type }) => type === 'send'),
      [],
    )
  })

  it('answers a probe with all its entries, including those from pubsub', () => {
    const bench = learner()
    gossip(bench, 2, [noop(1), noop(1)])
    const [asked] = sent(bench.append('a', 4, 1, [], 4), 'append-ack')
    assert.deepEqual([asked?.message.index, asked?.message.persisted], [4, 2])
    const [stored] = sent(bench.persist(), 'append-ack')
    assert.deepEqual([stored?.message.index, stored?.message.persisted], [4, 4])
  })

  it('silently leaves entries that do not match to the stream', () => {
    const bench = learner()
    gossip(bench, 3, [noop(1)])
    assert.equal(bench.state.log.last.index, 2)
    assert.equal(marks(bench, 'gossip-gap'), 1)
    assert.deepEqual(
      bench.all.filter(({ type }) => type === 'send'),
      [],
    )
  })

  it('ignores duplicate and old entries', () => {
    const bench = learner()
    gossip(bench, 2, [noop(1), noop(1)])
    gossip(bench, 2, [noop(1)])
    gossip(bench, 2, [noop(1), noop(1)])
    gossip(bench, 1, [noop(1)], 0)
    assert.equal(bench.state.commitIndex, 4)
    assert.equal(marks(bench, 'gossip-known'), 3)
    gossip(bench, 3, [noop(1), noop(1)])
    assert.equal(bench.state.commitIndex, 5, 'the new part of an overlapping message counts')
  })

  it('replaces what was never committed', () => {
    const bench = learner()
    bench.append('a', 2, 1, [noop(1), noop(1)], 2)
    bench.follow('b', 2)
    gossip(bench, 2, [noop(2)])
    assert.deepEqual(bench.state.log.last, { term: 2, index: 3 })
    assert.equal(marks(bench, 'conflict-truncated'), 1)
  })

  it('ignores messages from another term or cluster, and those that are not appends', () => {
    const bench = learner()
    const message: StateMessage = {
      ...{ type: 'append', previousTerm: 1, previousIndex: 2, probe: false, commit: 3 },
      ...{ entries: [{ entry: noop(1), bytes: encodeEntry(noop(1)) }], term: 1, cluster },
    }
    const others: StateMessage[] = [
      { ...message, term: 2 },
      { ...message, cluster: '0'.repeat(32) },
      { type: 'keep-alive-ack', session: 1, id: 1, term: 1, cluster },
    ]
    for (const other of others) bench.step({ type: 'gossip', from: 'a', message: other })
    assert.equal(bench.state.log.last.index, 2)
    assert.equal(marks(bench, 'gossip-not-taken'), 1)
    bench.step({ type: 'gossip', from: 'a', message })
    assert.equal(bench.state.log.last.index, 3)
  })

  it('ignores pubsub before it has the bootstrap entry, and a voter always does', () => {
    const empty = { values: new Map(), entries: [], firstIndex: 1 }
    for (const bench of [
      new Bench('x', empty, { gossip: true }),
      new Bench('b', undefined, { gossip: true }),
    ]) {
      bench.follow('a', 1)
      const before = bench.state.log.last.index
      gossip(bench, before, [noop(1)], 0)
      assert.equal(bench.state.log.last.index, before)
      assert.equal(marks(bench, 'gossip-not-taken'), 1)
    }
  })
})
