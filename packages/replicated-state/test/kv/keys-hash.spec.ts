import assert from 'node:assert/strict'
import * as fc from 'fast-check'
import { KeysHash } from '../../src/kv/keys-hash.ts'
import { atOnce } from '../../src/kv/sliced.ts'
import { StateCopy } from '../../src/kv/state-copy.ts'
import { decodeSnapshot } from '../../src/snapshot/reader.ts'
import { encodeSnapshot } from '../../src/snapshot/snapshot.ts'

function copyWith(...operations) {
  const copy = new StateCopy()
  const session = { peer: 'a', boot: { counter: 1, nonce: 'n' }, number: 1 }
  const configuration = { foundingId: 'f', voters: ['a'], seats: 1, settings: new Uint8Array(0) }
  copy.apply({ type: 'configuration', term: 1, configuration })
  copy.apply({ type: 'open-session', term: 1, session })
  for (const operation of operations) copy.apply(entryOf(copy, operation))
  return copy
}

function entryOf(copy, operation) {
  const sequence = copy.last.index - 1
  return { type: 'operation', term: 1, session: 2, sequence, acknowledged: 0, operation } as const
}

/** Returns the number of slices. */
function finish(hash) {
  let slices = 0
  for (; hash.hasWork; slices++) hash.work()
  return slices
}

function hashOf(copy) {
  const hash = new KeysHash(copy)
  finish(hash)
  return hash.at(copy.last.index) ?? assert.fail('no hash')
}

const set = (path, value = Uint8Array.of(1)) => ({ type: 'set', path, value })

describe('the hash of the keys', () => {
  it('equals at every index that of a peer that started there from a snapshot', async () => {
    const path = fc.constantFrom('/a', '/a/é', '/a/b/c', '/b')
    const value = fc.constantFrom(0, 3, 500, 600).map((size) => new Uint8Array(size).fill(size))
    const step = fc.oneof(
      fc.record({ type: fc.constant('set'), path, value }),
      fc.record({ type: fc.constant('create'), path, value, ephemeral: fc.boolean() }),
      fc.record({ type: fc.constant('delete'), path, recursive: fc.boolean() }),
    )
    const steps = fc.array(step, { minLength: 1, maxLength: 3 })
    const operations = fc.array(
      steps.map((steps) => ({ type: 'transaction', steps })),
      { minLength: 20 },
    )
    const property = fc.property(operations, operations, (before, during) => {
      const copy = copyWith(...before)
      const hash = new KeysHash(copy)
      const expected = during.map((operation) => {
        atOnce(copy.applyInSlices(entryOf(copy, operation), 1))
        return [copy.last.index, hashOf(decodeSnapshot([encodeSnapshot(copy)]))]
      })
      finish(hash)
      for (const [index, sum] of expected) assert.equal(hash.at(index), sum)
      assert.equal(hash.at(hash.firstIndex - 1), undefined)
      assert.equal(hash.at(copy.last.index + 1), undefined)
    })
    await fc.assert(property, { seed: 1, numRuns: 30 })
  })

  it('differs with a path, a bit of a value, an owner, the order of writes or the revision', () => {
    const flipped = (bit) => new Uint8Array(64).with(bit >> 3, 1 << (bit & 7))
    const histories = [
      [],
      [set('/a')],
      [set('/b')],
      [{ ...set('/a'), type: 'create', ephemeral: true }],
      [set('/a'), set('/b')],
      [set('/b'), set('/a')],
      [set('/a'), { type: 'delete', path: '/a' }],
      ...Array.from({ length: 512 }, (_, bit) => [set('/a', flipped(bit))]),
    ]
    const hashes = histories.map((history) => hashOf(copyWith(...history)))
    assert.equal(new Set(hashes).size, histories.length)
  })

  it('keeps the formula that peers of other releases use', () => {
    assert.equal(hashOf(copyWith(set('/a'), set('/é'))), 218748779528106)
  })

  it('scans ten times the keys in ten times the slices, and has no result before the last', () => {
    for (const count of [2, 20]) {
      const keys = Array.from({ length: count }, (_, i) => set(`/${i}`, new Uint8Array(2 ** 20)))
      const hash = new KeysHash(copyWith(...keys))
      hash.work()
      assert.equal(hash.at(hash.firstIndex), undefined)
      assert.equal(finish(hash), count)
    }
  })

  it('stops following writes that outrun it', () => {
    const copy = copyWith()
    const hash = new KeysHash(copy)
    const large = set('/a', new Uint8Array(2 ** 20))
    for (let i = 0; i < 320; i++) copy.apply(entryOf(copy, large))
    assert.ok(hash.isOutrun)
    assert.ok(finish(hash) <= 17)
    assert.equal(hash.at(copy.last.index), undefined)
  }).timeout(20_000)

  it('forgets the oldest of over a million indexes', () => {
    const copy = copyWith()
    const hash = new KeysHash(copy)
    for (let i = 1; i <= 2 ** 20; i++) {
      copy.apply(i === 1 ? entryOf(copy, set('/a')) : { type: 'noop', term: 1 })
      if (i % 1_024 === 0) hash.work()
    }
    assert.equal(hash.at(2), undefined)
    assert.equal(hash.at(copy.last.index), hashOf(copyWith(set('/a'))))
  }).timeout(20_000)
})
