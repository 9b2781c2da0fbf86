import assert from 'node:assert/strict'
import { BroadcastQueue } from '../../src/gossip/broadcast-queue.ts'
import { updateBytes } from '../../src/wire/wire.ts'
import { member, update } from '../support/single-machine.ts'

describe('BroadcastQueue', () => {
  it('keeps only the newest update about a member', () => {
    const queue = new BroadcastQueue(3)
    queue.add(update(member(1, { status: 'suspect' }), 'm2'))
    queue.add(update(member(1, { status: 'suspect' }), 'm3'))
    assert.equal(queue.size, 2, 'each reporter counts')
    queue.add(update(member(1, { incarnation: 2 })))
    assert.deepEqual(queue.take(1_000, 9), [update(member(1, { incarnation: 2 }))])
  })

  it('keeps the required crash confirmations with a death, and no other reports', () => {
    const queue = new BroadcastQueue(3)
    const suspect = member(1, { status: 'suspect' })
    queue.add(update(suspect, 'm2'))
    for (const by of ['m3', 'm4', 'm5', 'm6']) queue.add(update(suspect, by, true))
    queue.add(update(member(1, { status: 'dead' })))
    const taken = queue.take(9_000, 9)
    assert.equal(taken.length, 4)
    assert.equal(taken.filter(({ isCrash }) => isCrash).length, 3)
    queue.add(update(member(1, { incarnation: 2 })))
    assert.equal(queue.size, 1, 'a refutation drops the crash confirmations')
  })

  it('replaces a suspicion when the same reporter finds crash evidence', () => {
    const queue = new BroadcastQueue(3)
    queue.add(update(member(1, { status: 'suspect' }), 'm2'))
    queue.add(update(member(1, { status: 'suspect' }), 'm2', true))
    assert.deepEqual(queue.take(1_000, 9), [update(member(1, { status: 'suspect' }), 'm2', true)])
  })

  it('takes what fits and lets a smaller item pass a larger one', () => {
    const queue = new BroadcastQueue(3)
    const small = update(member(1))
    const large = update(member(2, { tags: new Uint8Array(200) }))
    queue.add(small)
    queue.add(large)
    assert.deepEqual(queue.take(updateBytes(small), 9), [small])
    assert.deepEqual(queue.take(updateBytes(small) - 1, 9), [])
  })

  it('skips members that the packet already covers', () => {
    const queue = new BroadcastQueue(3)
    queue.add(update(member(1)))
    assert.deepEqual(queue.take(1_000, 1, new Set(['m1'])), [])
    assert.equal(queue.size, 1)
  })

  it('is bounded', () => {
    const queue = new BroadcastQueue(3)
    for (let n = 0; n < 1_100; n++) queue.add(update(member(n)))
    assert.equal(queue.size, 1_024)
  })

  it('stops searching after sixteen updates did not fit', () => {
    const taken = (large: number) => {
      const queue = new BroadcastQueue(3)
      const small = update(member(99))
      queue.add(small)
      const name = 'n'.repeat(100)
      for (let n = 0; n < large; n++) queue.add(update(member(n, { name })))
      return queue.take(updateBytes(small), 3)
    }
    assert.equal(taken(15).length, 1)
    assert.equal(taken(16).length, 0)
  })
})
