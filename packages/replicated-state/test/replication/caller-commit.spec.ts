import assert from 'node:assert/strict'
import { decode, encode, type StateMessage } from '../../src/index.ts'
import { maxEntriesOffered } from '../../src/limits.ts'
import { Bench, cluster, configuration, noop, sent } from '../support/harness.ts'
import { timing } from '../support/network.ts'

const bootNonce = 'n'

describe('a follower with a commit offer', () => {
  /** Follower b holds entries 2 and 3 of term 1, and has not stored them. */
  function follower(): Bench {
    const bench = new Bench('b')
    bench.follow('a', 1)
    bench.append('a', 1, 0, [noop(1), noop(1)], 1)
    return bench
  }
  const offer = (bench: Bench, index: number, run = bootNonce) =>
    bench.receive<'commit-offer'>('a', { type: 'commit-offer', bootNonce: run, index })

  it('commits what both have stored, in either order', () => {
    const bench = follower()
    offer(bench, 2)
    assert.equal(bench.state.commitIndex, 1)
    bench.persist()
    assert.equal(bench.state.commitIndex, 2)
    offer(bench, 9)
    assert.equal(bench.state.commitIndex, 3)
  })

  it('ignores an offer to another process run', () => {
    const bench = follower()
    bench.persist()
    offer(bench, 3, 'earlier')
    assert.equal(bench.state.commitIndex, 1)
  })

  it('forgets the offer in a new term', () => {
    const bench = follower()
    offer(bench, 3)
    bench.follow('c', 2)
    bench.append('c', 1, 0, [noop(2), noop(2)], 1)
    bench.persist()
    assert.equal(bench.state.commitIndex, 1)
  })

  it('does not commit entries of an earlier term by counting', () => {
    const bench = follower()
    bench.follow('a', 2)
    bench.append('a', 3, 1, [], 1)
    bench.persist()
    offer(bench, 4)
    assert.equal(bench.state.commitIndex, 1)
  })

  it('does not commit while a configuration is uncommitted', () => {
    const bench = follower()
    bench.append('a', 3, 1, [{ type: 'configuration', term: 1, configuration }], 1)
    bench.persist()
    offer(bench, 3)
    assert.equal(bench.state.commitIndex, 1)
  })

  it('ignores a late copy of an offer that it has returned', () => {
    const bench = follower()
    const effects = bench.receive<'offer-recall'>('a', {
      type: 'offer-recall',
      bootNonce,
      index: 3,
    })
    assert.equal(sent(effects, 'offer-returned')[0]?.message.commit, 1)
    offer(bench, 3)
    bench.persist()
    assert.equal(bench.state.commitIndex, 1)
  })

  it('publishes what it commits if it is the publisher', () => {
    const bench = follower()
    const append = { previousIndex: 3, previousTerm: 1, entries: [], commit: 1, probe: false }
    bench.receive<'append'>('a', { type: 'append', ...append, publish: true })
    bench.persist()
    assert.ok(offer(bench, 3).some(({ type }) => type === 'publish'))
  })

  it('asks again for a read whose offered index does not commit', () => {
    const bench = follower()
    const id = sent(bench.step({ type: 'read', id: 1 }), 'read-request')[0]?.message.id as number
    bench.receive<'read-reply'>('a', { type: 'read-reply', id, index: 3, isOffered: true })
    assert.equal(
      sent(bench.step({ type: 'tick' }, 4 * timing.heartbeatMs), 'read-request').length,
      1,
    )
    assert.ok(!bench.all.some(({ type }) => type === 'readable'))
  })
})

describe('the commit offers of a leader', () => {
  /** Leader a has committed up to 3, and has stored the writes of c from 4 on. */
  function leaderAfter(count: number, run: { bootNonce?: string } = { bootNonce }): Bench {
    const leader = new Bench('a')
    leader.lead(1)
    leader.commitAll()
    leader.receive<'open-session'>('c', {
      type: 'open-session',
      bootCounter: 1,
      bootNonce,
      number: 1,
    })
    leader.commitAll()
    const operation = { type: 'set', path: '/key', value: new Uint8Array(1) } as const
    const operations = Array.from({ length: count }, () => operation)
    const message = { type: 'operations', session: 3, first: 1, acknowledged: 0 } as const
    leader.receive<'operations'>('c', { ...message, operations, ...run })
    assert.deepEqual(sent(leader.all, 'commit-offer'), [], 'nothing is offered before it is stored')
    leader.persist()
    return leader
  }
  const offers = ({ all }: Bench) =>
    sent(all, 'commit-offer').map(({ to, message }) => `${message.index} to ${to}`)
  const read = (leader: Bench, from: string, run: { bootNonce?: string }) =>
    sent(
      leader.receive<'read-request'>(from, { type: 'read-request', id: 7, ...run }),
      'read-reply',
    )

  it('go to the caller only', () => {
    assert.deepEqual(offers(leaderAfter(1)), ['4 to c'])
  })

  it('go neither to a caller of an earlier release, nor into a long pipeline', () => {
    assert.deepEqual(offers(leaderAfter(1, {})), [])
    assert.deepEqual(offers(leaderAfter(maxEntriesOffered + 1)), [])
  })

  it('go to a reader too, so that it does not wait for the commit', () => {
    const leader = leaderAfter(1)
    const [reply] = read(leader, 'b', { bootNonce })
    assert.deepEqual([reply?.message.index, reply?.message.isOffered], [4, true])
    assert.deepEqual(offers(leader), ['4 to c', '4 to b'])
  })

  it('make a reader of an earlier release wait for the commit', () => {
    const leader = leaderAfter(1)
    assert.deepEqual(read(leader, 'b', {}), [])
    assert.equal(sent(leader.ack('b', 4), 'read-reply')[0]?.message.index, 4)
  })

  it("do not delay the caller's own reads, unless it has restarted", () => {
    const leader = leaderAfter(1)
    assert.equal(read(leader, 'c', { bootNonce })[0]?.message.index, 3)
    assert.deepEqual(read(leader, 'c', { bootNonce: 'later' }), [])
  })

  it('are recalled after a heartbeat without a commit, which releases the reads', () => {
    const leader = leaderAfter(1)
    read(leader, 'b', {})
    assert.equal(
      sent(leader.step({ type: 'tick' }, timing.heartbeatMs), 'offer-recall')[0]?.to,
      'c',
    )
    const returned = { type: 'offer-returned', bootNonce, index: 4, commit: 3 } as const
    const effects = leader.receive<'offer-returned'>('c', returned)
    assert.equal(sent(effects, 'read-reply')[0]?.message.index, 3)
  })
})

describe('the messages of a commit by the caller', () => {
  it('survive encoding', () => {
    const stamp = { term: 1, cluster }
    const append = { previousIndex: 3, previousTerm: 1, entries: [], commit: 1, probe: false }
    const messages: StateMessage[] = [
      { ...stamp, type: 'commit-offer', bootNonce, index: 4 },
      { ...stamp, type: 'offer-recall', bootNonce, index: 4 },
      { ...stamp, type: 'offer-returned', bootNonce, index: 4, commit: 3 },
      { ...stamp, type: 'witnessed', index: 4 },
      { ...stamp, type: 'read-request', id: 1, bootNonce },
      { ...stamp, type: 'read-reply', id: 1, index: 4, isOffered: true },
      { ...stamp, type: 'append', ...append, witnessFor: 'c' },
    ]
    for (const message of messages) assert.deepEqual(decode(encode(message)), message)
  })
})
