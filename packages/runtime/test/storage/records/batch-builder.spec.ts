/** Tests the store's records without a disk: what each write produces, and what loading finds. */
import assert from 'node:assert/strict'
import { integerBelow, type StorageRecord, seededRandom } from '@quorate/kernel'
import { sized } from '@quorate/kernel/test-size'
import { type Database, type Loaded, load } from '../../../src/storage/load.ts'
import { BatchBuilder, type Operation } from '../../../src/storage/records/batch-builder.ts'
import { metaKey, runKey } from '../../../src/storage/records/records.ts'
import { entry, found, value } from '../support/directories.ts'
import { Model, randomWrite } from '../support/model.ts'

/** The part of a database that loading needs. */
class Records {
  readonly #records = new Map<string, Uint8Array>()

  apply(operations: readonly Operation[]): void {
    for (const operation of operations) {
      const key = Buffer.from(operation.key).toString('hex')
      if (operation.type === 'put') this.#records.set(key, operation.value)
      else this.#records.delete(key)
    }
  }

  get count(): number {
    return this.#records.size
  }

  load(): Promise<Loaded | undefined> {
    const sorted = [...this.#records].sort(([a], [b]) => (a < b ? -1 : 1))
    const records = sorted.map(([key, record]) => [Buffer.from(key, 'hex'), record])
    const iterator = {
      nextv: (count: number) => Promise.resolve(records.splice(0, count)),
      close: () => Promise.resolve(),
    }
    return load({ iterator: () => iterator } as unknown as Database, '/data')
  }
}

const content = (loaded: Loaded | undefined) => found({ stored: loaded })

describe('the batch builder', () => {
  it('produces a store that loads intact after appends, truncations, compactions and restarts', async () => {
    for (let seed = 0; seed < sized({ quick: 30, full: 150 }); seed++) {
      const random = seededRandom(seed)
      const [records, model] = [new Records(), new Model()]
      let batchBuilder = BatchBuilder.empty('an-id')
      for (let n = 0; n < 40; n++) {
        const maxDropped = integerBelow(random, 3)
        records.apply(batchBuilder.plan(randomWrite(random, model), maxDropped))
        const loaded = await records.load()
        assert.ok(loaded !== undefined)
        assert.deepEqual(content(loaded), model.content, `seed ${seed}, write ${n}`)
        assert.equal(loaded.sequence, batchBuilder.sequence)
        if (integerBelow(random, 4) === 0) batchBuilder = loaded.builder
      }
      records.apply(batchBuilder.plan([{ type: 'compact', upTo: model.next - 1 }]))
      assert.equal(records.count, 1 + Object.keys(model.values).length, `seed ${seed}: remains`)
    }
  })

  it('produces a store that is refused if a write before the last is lost and still matters', async () => {
    let refused = 0
    for (let seed = 0; seed < 300; seed++) {
      const random = seededRandom(seed)
      const [records, model] = [new Records(), new Model()]
      const batchBuilder = BatchBuilder.empty('an-id')
      const count = 2 + integerBelow(random, 12)
      const lost = integerBelow(random, count - 1)
      for (let n = 0; n < count; n++) {
        const operations = batchBuilder.plan(randomWrite(random, model), integerBelow(random, 3))
        if (n !== lost) records.apply(operations)
      }
      const loaded = await records.load().catch((error) => {
        assert.equal(error.code, 'ERR_QUORATE_STORAGE', `seed ${seed}: ${error}`)
      })
      if (loaded === undefined) {
        refused++
        continue
      }
      assert.deepEqual(content(loaded), model.content, `seed ${seed}`)
      records.apply(loaded.builder.plan(randomWrite(random, model)))
      assert.deepEqual(content(await records.load()), model.content, `seed ${seed}, goes on`)
    }
    assert.ok(refused > 150, `${refused}`)
  })

  /** Lists the operations of a write of these records, in order. */
  function steps(batchBuilder: BatchBuilder, ...records: StorageRecord[]): string[] {
    return batchBuilder.plan(records).map(({ type, key }) => {
      if (Buffer.from(key).equals(metaKey)) return `${type} meta`
      return key[0] === runKey(1)[0] ? `${type} ${key.at(-1)}` : `${type} value`
    })
  }

  it('appends with one record, and truncates or compacts within a run without rewriting it', () => {
    const batchBuilder = BatchBuilder.empty('an-id')
    assert.deepEqual(steps(batchBuilder, value('vote', 1)), ['put value', 'put meta'])
    assert.deepEqual(steps(batchBuilder, entry(1), entry(2), entry(3), entry(4)), ['put 1'])
    assert.deepEqual(steps(batchBuilder, entry(5), entry(6), entry(6)), ['put 5'])
    assert.deepEqual(steps(batchBuilder, entry(7)), ['put 7'])
    assert.deepEqual(steps(batchBuilder, entry(3), entry(4)), [
      'del 7',
      'del 5',
      'put 3',
      'put meta',
    ])
    assert.deepEqual(steps(batchBuilder, { type: 'compact', upTo: 1 }), ['put meta'])
    assert.deepEqual(steps(batchBuilder, { type: 'compact', upTo: 2 }), ['del 1', 'put meta'])
    assert.deepEqual(steps(batchBuilder, { type: 'compact', upTo: 2 }), ['put meta'])
    assert.deepEqual(steps(batchBuilder, entry(5)), ['put 5'])
  })

  it('deletes compacted runs incrementally, so that no write takes long', async () => {
    const [records, batchBuilder] = [new Records(), BatchBuilder.empty('an-id')]
    records.apply(batchBuilder.plan([value('vote', 1)]))
    const runs = 2_000
    for (let index = 1; index <= runs; index++) records.apply(batchBuilder.plan([entry(index)]))
    const writes: StorageRecord[] = [{ type: 'compact', upTo: runs }]
    for (let index = runs + 1; index <= runs + 10; index++) writes.push(entry(index, 1))
    for (const record of writes) {
      const operations = batchBuilder.plan([record])
      assert.ok(operations.length < 300, `${operations.length} operations`)
      records.apply(operations)
    }
    assert.equal(records.count, 2 + 10, 'the meta record, the vote, and a run for each entry')
    assert.deepEqual(
      steps(batchBuilder, entry(runs + 11)).length,
      1,
      'an append is one record again',
    )
    assert.equal((await records.load())?.firstIndex, runs + 1)
  })

  it('splits a large write, so that it can be read in chunks', async () => {
    const [records, batchBuilder] = [new Records(), BatchBuilder.empty('an-id')]
    records.apply(batchBuilder.plan([value('vote', 1)]))
    const entries = Array.from({ length: 10 }, (_, n) => new Uint8Array(30_000).fill(n))
    const large = entries.map(
      (bytes, at): StorageRecord => ({ type: 'entry', index: at + 1, bytes }),
    )
    const operations = batchBuilder.plan(large)
    assert.equal(operations.length, 4)
    records.apply(operations)
    assert.deepEqual((await records.load())?.entries, entries)
  })
})
