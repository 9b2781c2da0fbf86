import assert from 'node:assert/strict'
import { defaultLimits } from '../../src/limits.ts'
import { SortedList } from '../../src/queues/sorted-list.ts'
import { Bench, claimOf, putOf, workOf } from './support.ts'

function fill(bench, count, make) {
  for (let first = 0; first < count; first += 1_000)
    bench.put(...Array.from({ length: Math.min(1_000, count - first) }, (_, i) => make(first + i)))
}

/** Completes the claimed items for which `isDone` holds, and fails the others. */
function runBatch(bench, count, isDone = (_position) => true) {
  const { claimed, revision: claim } = bench.act(workOf({ claim: claimOf(count) }))
  const ending = (item, i) => ({ type: isDone(i) ? 'complete' : 'fail', item, claim, error: 'e' })
  bench.act(workOf({ endings: claimed.map(ending) }))
  return claimed.length
}

/** Counts the uses of all sorted lists, which are the only indexes that hold many groups. */
function listUsesOf(work) {
  const { prototype } = SortedList
  const original = Object.getOwnPropertyDescriptors(prototype)
  let uses = 0
  for (const [name, { get, value }] of Object.entries<PropertyDescriptor>(original)) {
    function counted(this: unknown, ...args) {
      uses++
      return (get ?? value).apply(this, args)
    }
    Object.defineProperty(prototype, name, get ? { get: counted } : { value: counted })
  }
  try {
    work()
  } finally {
    Object.defineProperties(prototype, original)
  }
  return uses
}

describe('the cost of a queue', function () {
  this.timeout(60_000)

  it('is no higher for a job among 10,000 groups than among 1,000, if nine tenths are blocked', () => {
    const [few, many] = [1_000, 10_000].map((groups) => {
      const bench = new Bench()
      fill(bench, 3 * groups, (i) => putOf(undefined, { group: `${i % groups}` }))
      for (let blocked = 0; blocked < 0.9 * groups; blocked += 900) bench.claim(900, {}, {}, 'b')
      return listUsesOf(() => assert.equal(runBatch(bench, 50), 50))
    })
    assert.ok(few > 50 && many <= few, `${few} and ${many}`)
  })

  it('lets the default store hold 300,000 items of 500 bytes with a UUID', () => {
    const bench = new Bench()
    fill(bench, 3_000, () => putOf(crypto.randomUUID(), { value: new Uint8Array(500) }))
    assert.ok(100 * bench.copy.bytes <= defaultLimits.storeBytes)
  })

  it('retains no buffer of an entry, and little for the few items that stay', () => {
    const bench = new Bench()
    const valueAt = (i) => new Uint8Array(500).fill(i % 251)
    fill(bench, 2_000, (i) => putOf(`${i}`, { value: valueAt(i) }))
    while (runBatch(bench, 50, (position) => position > 0) > 0);
    const items = [...bench.queue.items.values()]
    for (const { id, value } of items) assert.deepEqual(value, valueAt(Number(id)))
    const buffers = [...new Set(items.map(({ value }) => value.buffer))]
    const bytes = buffers.reduce((sum, { byteLength }) => sum + byteLength, 0)
    assert.equal(items.length, 40)
    assert.ok(bytes <= 2 * 40 * 500 + 16_384, `${bytes}`)
  })
})
