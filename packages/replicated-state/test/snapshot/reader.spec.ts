import assert from 'node:assert/strict'
import { decodeSnapshot } from '../../src/snapshot/reader.ts'
import { Bench } from '../support/harness.ts'

const session = { peer: 'x', boot: { counter: 1, nonce: 'n' }, number: 1 }
const operation = { type: 'set', path: '/k', value: Uint8Array.of(1) } as const

describe('the snapshot reader', () => {
  it('reads the space that queues have freed, whose field has a tag of two bytes', () => {
    const bench = new Bench('a')
    bench.follow('b', 1)
    const entries = [
      { type: 'open-session', term: 1, session },
      { type: 'operation', term: 1, session: 2, sequence: 1, acknowledged: 0, operation },
    ] as const
    bench.append('b', 1, 0, entries, 3)
    const unreadable = Array.from({ length: 1_000 }, (_, bytes) => bytes).filter((bytes) => {
      bench.state.replica.reserve.freedByQueues = bytes
      const read = decodeSnapshot(bench.state.digest())
      return read?.reserve.freedByQueues !== bytes || read.tree.size !== 1
    })
    assert.equal(unreadable.length, 0, `for example with ${unreadable.slice(0, 9)} bytes`)
  })
})
