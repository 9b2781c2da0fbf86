import assert from 'node:assert/strict'
import { Pair } from '../support/pair.ts'

describe('an entry that deletes many keys, in the main thread', () => {
  it('is applied over several iterations, in which reads and watches agree', () => {
    const pair = Pair.begun()
    for (let n = 0; n < 10_000; n++) {
      pair.ask(`/many/${n}`, 1)
      if (n % 16 === 0) pair.deliver()
    }
    pair.deliver()
    const { state, watches } = pair.receiver.cluster
    const revision = state.tree.revision
    const value = new Uint8Array(1)
    const operations = [
      { type: 'set', path: '/before', value },
      { type: 'delete', path: '/many', recursive: true },
      { type: 'set', path: '/after', value },
    ].map((operation, i) => ({ id: 19_999 + i, operation }))
    pair.host.dispatch({ type: 'operate', operations })
    pair.pass(50)
    // Each reading of the clock now takes a millisecond.
    let { now } = pair
    Object.defineProperty(pair, 'now', { get: () => now++, set: (ms) => (now = ms) })
    for (const message of pair.sent.splice(0)) pair.receiver.receive(message)

    let turns = 0
    for (; state.tree.get('/after') === undefined && turns < 1_000; turns++) {
      const isDeleted = state.tree.revision === revision + 2
      assert.equal(state.tree.countBelow('/many'), isDeleted ? 0 : 10_000)
      assert.equal(watches.cursor.revision, state.tree.revision)
      const isAnswered = pair.delivered.some(({ type, id }) => type === 'result' && id === 20_000)
      assert.ok(isDeleted || !isAnswered, 'the result came before the deletion')
      pair.turn()
    }
    assert.ok(turns > 3, `${turns} iterations`)
    pair.deliver()
    assert.deepEqual(pair.keys().main, pair.keys().worker)
  })
})
