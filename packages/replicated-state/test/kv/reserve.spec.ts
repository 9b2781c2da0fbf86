import assert from 'node:assert/strict'
import {
  defaultLimits,
  type Operation,
  StateCopy,
  type Step,
  type StoreLimits,
} from '../../src/index.ts'
import { reserveBytesAt } from '../../src/kv/reserve.ts'
import { decodeSnapshot } from '../../src/snapshot/reader.ts'
import { encodeSnapshot } from '../../src/snapshot/snapshot.ts'

const mib = 2 ** 20
const limitsOf = (settings: Uint8Array): StoreLimits => JSON.parse(Buffer.from(settings).toString())

const key = (path: string, bytes = 0, ephemeral = false) =>
  ({ type: 'create', path, value: new Uint8Array(bytes), ephemeral }) as const
const lock = (path: string, bytes = 0) => key(path, bytes, true)
const set = (path: string, bytes: number) =>
  ({ type: 'set', path, value: new Uint8Array(bytes) }) as const
const remove = (path: string) => ({ type: 'delete', path }) as const
const both = (...steps: Step[]): Operation => ({ type: 'transaction', steps })

/** It begins exactly full, with one key of data. */
class Store {
  copy = new StateCopy(undefined, limitsOf)
  readonly limit: number

  constructor(hasReserve = true) {
    this.configure(defaultLimits.storeBytes, false)
    const session = { peer: 'a', boot: { counter: 1, nonce: 'n' }, number: 1 }
    this.copy.apply({ type: 'open-session', term: 1, session })
    this.fits(key('/data', 10_000))
    this.limit = this.copy.bytes
    this.configure(this.limit, hasReserve)
  }

  configure(storeBytes: number, hasReserve = true): void {
    const limits = { ...defaultLimits, storeBytes, ...(hasReserve && { hasReserve }) }
    const settings = new Uint8Array(Buffer.from(JSON.stringify(limits)))
    const configuration = { foundingId: 'f', voters: ['a'], seats: 1, settings }
    this.copy.apply({ type: 'configuration', term: 1, configuration })
  }

  fits(operation: Operation): boolean {
    const session = this.copy.sessions.get(2) ?? assert.fail()
    const acknowledged = session.applied
    const sequence = acknowledged + 1
    this.copy.apply({
      type: 'operation',
      term: 1,
      session: 2,
      sequence,
      acknowledged,
      operation,
    })
    const outcome = session.outcome(sequence) ?? assert.fail()
    if (!outcome.ok) assert.equal(outcome.error.code, 'store-full')
    return outcome.ok
  }

  /** Creates ephemeral keys with this prefix until the store is at exactly the size that it allows. */
  fillWith(prefix: string): number {
    assert.ok(this.fits(lock(`${prefix}last`)))
    let last = 0
    for (let i = 0; this.fits(lock(`${prefix}${i}`, 200_000)); i++);
    for (let step = 2 ** 18; step >= 1; step /= 2) {
      if (this.fits(set(`${prefix}last`, last + step))) last += step
    }
    return this.copy.bytes
  }
}

describe('the reserve of a full store', () => {
  const granted = {
    'an ephemeral key': lock('/mine'),
    'a lock with new parents': lock('/recipes/locks/customer/7/lock-1'),
    "a shard set's folder and member": both(key('/recipes/shards/s'), lock('/recipes/shards/s/m')),
    'the same with an escaped name': key('/recipes/escaped/shards/s'),
    "a schedule's record and history": both(
      set('/recipes/schedules/s', 9),
      set('/recipes/schedule-runs/s/history', 9),
    ),
    "a rate limiter's key": key('/recipes/rate-limiters/r'),
    'a lock beside data that keeps its size': both(set('/data', 10_000), lock('/mine')),
  }
  for (const [what, operation] of Object.entries(granted)) {
    it(`takes ${what}, once the feature is enabled`, () => {
      assert.deepEqual(
        [new Store(false).fits(operation), new Store().fits(operation)],
        [false, true],
      )
    })
  }

  const refused = {
    'a persistent key': key('/other'),
    'a key with a time to live': { ...key('/other'), ttlMs: 1_000 },
    'a longer value': set('/data', 10_001),
    'data beside a lock': both(lock('/mine'), key('/other')),
    'data that replaces a lock': both(lock('/mine'), remove('/mine'), key('/mine')),
    "a queue's item": key('/recipes/queues/q/items/item-1'),
    "a queue's holder": lock('/recipes/queues/q/taken/item-1/by-1'),
    "an escaped queue's worker": lock('/recipes/escaped/queues/q/workers/worker-1'),
    'a turn': lock('/recipes/turns/t/turn-1'),
    'a folder that only resembles a recipe': key('/recipes/shards-2/s'),
  }
  for (const [what, operation] of Object.entries(refused)) {
    it(`refuses ${what}`, () => assert.equal(new Store().fits(operation), false))
  }

  it('is as large as the limit, from 1 to 32 MiB, and limiters get only its first half', () => {
    assert.deepEqual([9, 8 * mib, 256 * mib].map(reserveBytesAt), [mib, 8 * mib, 32 * mib])
    const store = new Store()
    assert.equal(store.fillWith('/recipes/rate-limiters/r/'), store.limit + mib / 2)
    assert.equal(store.fillWith('/locks/'), store.limit + mib)
  })

  it('still allows every write that does not grow the store when it is used up', () => {
    const store = new Store()
    store.fillWith('/locks/')
    assert.ok(store.fits(both(set('/data', 5_000), lock('/recipes/queues/q/taken/item-1/by-1'))))
    assert.ok(store.fits(remove('/data')))
  })

  it('begins at the size of a store whose limit was lowered, and follows it down', () => {
    const store = new Store()
    store.configure(8 * mib)
    for (const name of 'abc') store.fits(key(`/${name}`, mib))
    const size = store.copy.bytes
    store.configure(store.limit)
    store.copy = decodeSnapshot(encodeSnapshot(store.copy), limitsOf) ?? assert.fail()
    assert.equal(store.fits(key('/other')), false)
    assert.ok(store.fits(lock('/mine')))
    store.configure(store.limit)
    assert.equal(store.copy.reserve.overfullBytes, size, 'locks do not move it up')
    for (const name of ['a', 'b', 'c', 'mine']) store.fits(remove(`/${name}`))
    assert.equal(store.fillWith('/locks/'), store.limit + mib)
  })

  it('lets only a promotion use what queues have freed above the limit, and only once', () => {
    const store = new Store()
    const queue = '/recipes/queues/q'
    const promote = (i: number, bytes: number) =>
      store.fits(both(remove(`${queue}/delayed/${i}`), key(`${queue}/running/${i}`, bytes)))
    store.configure(8 * mib)
    for (const path of ['delayed/0', 'delayed/1', 'delayed/2', 'running/9'])
      store.fits(key(`${queue}/${path}`))
    store.fits(key(`${queue}/large`, 50_000))
    store.configure(store.copy.bytes)
    store.fits(lock('/mine', 200_000))
    store.fits(remove('/data'))
    assert.equal(promote(0, 1), false, 'other keys have freed that space')
    store.fits(remove(`${queue}/large`))
    store.copy = decodeSnapshot(encodeSnapshot(store.copy), limitsOf) ?? assert.fail()
    assert.equal(store.fits(key(`${queue}/delayed/3`)), false)
    assert.equal(store.fits(both(remove(`${queue}/delayed/0`), key('/other', 1_000))), false)
    const outcomes = [promote(0, 16_385), promote(0, 16_000), promote(1, 385), promote(1, 384)]
    assert.deepEqual(outcomes, [false, true, false, true])
  })

  it('does not grow with each configuration', () => {
    const store = new Store()
    const size = store.fillWith('/locks/')
    store.configure(store.limit)
    assert.equal(store.fits(lock('/more')), false)
    assert.equal(store.copy.bytes, size)
  })
})
