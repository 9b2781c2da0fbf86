/** The limits on operations and on the store's size, which the configuration in the log sets. */
import assert from 'node:assert/strict'
import { fromString } from 'uint8arrays/from-string'
import {
  type Configuration,
  defaultLimits,
  type Limits,
  maxLimits,
  type Operation,
  type Step,
} from '../src/index.ts'
import { StateCopy } from '../src/kv/state-copy.ts'
import { maxOperationBytes } from '../src/limits.ts'
import { sizeOf } from '../src/operations/queries.ts'
import { decodeSnapshot } from '../src/snapshot/reader.ts'
import { encodeSnapshot } from '../src/snapshot/snapshot.ts'
import { Bench } from './support/harness.ts'

const session = { peer: 'a', boot: { counter: 1, nonce: 'n' }, number: 1 }
const configurationOf = (text: string): Configuration => {
  return { foundingId: 'f', voters: ['a'], seats: 1, settings: fromString(text) }
}
/** Settings that only these tests understand. */
const limitsOf = (settings: Uint8Array): Limits =>
  JSON.parse(new TextDecoder().decode(settings)) as Limits
const settingsOf = (limits: Partial<Limits>) => JSON.stringify({ ...defaultLimits, ...limits })

const create = (path: string, bytes = 0): Operation & Step => {
  return { type: 'create', path, value: new Uint8Array(bytes), ephemeral: false }
}
const set = (path: string, bytes: number): Operation & Step => {
  return { type: 'set', path, value: new Uint8Array(bytes) }
}

class World {
  readonly copy = new StateCopy(undefined, limitsOf)
  sequence = 0

  constructor(limits: Partial<Limits>) {
    this.configure(limits)
    this.copy.apply({ type: 'open-session', term: 1, session })
  }

  configure(limits: Partial<Limits>): void {
    const configuration = configurationOf(settingsOf(limits))
    this.copy.apply({ type: 'configuration', term: 0, configuration })
  }

  /** The refusal in one line, or `ok`. */
  do(operation: Operation): string {
    const sequence = ++this.sequence
    const entry = { type: 'operation', term: 1, session: 2, acknowledged: sequence - 1 } as const
    this.copy.apply({ ...entry, sequence, operation })
    const outcome = this.copy.sessions.get(2)?.outcome(sequence)
    return outcome?.ok === false ? Object.values(outcome.error).join(' ') : 'ok'
  }

  transact = (...steps: Step[]) => this.do({ type: 'transaction', steps })
}

describe('limits of operations', () => {
  it('come from the configuration, apply exactly, and are reported with limit and size', () => {
    const world = new World({
      pathBytes: 40,
      valueBytes: 10,
      transactionSteps: 3,
      transactionBytes: 15,
    })
    const path = `/${'x'.repeat(39)}`
    assert.equal(world.do(create(path, 10)), 'ok')
    assert.equal(world.do(set('/a', 11)), 'invalid a value may have at most 10 bytes, got 11')
    assert.match(world.do(create(`${path}x`)), /at most 40 bytes, got 41$/)
    assert.match(
      world.do({ ...create('/sequential-keys-get-16-more-'), sequential: true } as Operation),
      /at most 40 bytes, got 45$/,
    )
    assert.equal(world.transact(set('/a', 10), set('/b', 5), set('/c', 0)), 'ok')
    assert.match(world.transact(set('/a', 10), set('/b', 6)), /at most 15 bytes.* got 16$/)
    const four = [set('/a', 0), set('/b', 0), set('/c', 0), set('/d', 0)]
    assert.match(world.transact(...four), /at most 3 steps, got 4$/)
  })

  it('change with a later configuration, and survive a snapshot', () => {
    const world = new World({ valueBytes: 10 })
    world.configure({ valueBytes: 20 })
    assert.equal(world.do(set('/a', 20)), 'ok')
    const read = decodeSnapshot(encodeSnapshot(world.copy), limitsOf)
    assert.equal(read?.limits.valueBytes, 20)
  })

  it('are checked at the submitter before anything is sent, once it knows its cluster', () => {
    const settings = fromString(settingsOf({ valueBytes: 3 }))
    const bench = new Bench('a', { values: new Map(), entries: [], firstIndex: 1 }, { limitsOf })
    assert.deepEqual(bench.state.limits, maxLimits, 'not known yet')
    const configuration = { foundingId: 'f', voters: ['a'], seats: 1, settings }
    bench.step({ type: 'found', configuration })
    bench.step({ type: 'operate', operations: [{ id: 1, operation: set('/a', 4) }] })
    const [result] = bench.effects.filter((effect) => effect.type === 'result')
    const problem = 'a value may have at most 3 bytes, got 4'
    assert.deepEqual(result?.result, { ok: false, error: { code: 'invalid', problem } })
  })

  it('keep the largest operation within the frame size', () => {
    const { transactionSteps, transactionBytes, pathBytes } = maxLimits
    const path = `/${'x'.repeat(pathBytes - 1)}`
    const steps = Array.from({ length: transactionSteps }, (_, i) =>
      set(path, i === 0 ? transactionBytes : 0),
    )
    assert.ok(sizeOf({ type: 'transaction', steps }) <= maxOperationBytes)
    assert.ok(sizeOf(set(path, maxLimits.valueBytes)) <= maxOperationBytes)
    assert.ok(maxOperationBytes < 4 * 2 ** 20 - 2 ** 18, 'with space for the rest of a frame')
  })
})

describe('the limit of the store', () => {
  /** Two keys of 10 bytes each below an implicit parent: `/p`, `/p/a` and `/p/b`. */
  const two = 2 * (10 + 256) + (256 + 2 * 2) + 2 * (256 + 2 * 4)

  it('counts keys, values, paths and the parents between, whatever came before', () => {
    const world = new World({})
    const { tree } = world.copy
    world.do(create('/p/a', 10))
    world.do(create('/p/b', 3))
    world.do(set('/p/b', 10))
    assert.equal(tree.bytes, two)
    world.transact(create('/x/y/z', 50), set('/p/a', 99), { type: 'delete', path: '/none' })
    assert.equal(tree.bytes, two, 'a refused transaction leaves it')
    world.do(create('/p', 1))
    assert.equal(tree.bytes, two + 256 + 1, 'the parent is a key now')
    const read = decodeSnapshot(encodeSnapshot(world.copy), limitsOf)
    assert.equal(read?.tree.bytes, tree.bytes)
    world.do({ type: 'delete', path: '/p', recursive: true })
    assert.equal(tree.bytes, 0)
  })

  it('refuses growth past the limit, reports both sizes, and changes nothing', () => {
    const world = new World({ storeBytes: two })
    assert.equal(world.do(create('/p/a', 10)), 'ok')
    assert.equal(world.do(create('/p/b', 11)), `store-full ${two + 1} ${two}`)
    assert.equal(world.do(create('/p/b', 10)), 'ok', 'exactly full')
    const before = encodeSnapshot(world.copy)
    assert.match(world.do(set('/p/a', 11)), /^store-full/)
    assert.match(world.do({ ...create('/q-'), sequential: true } as Operation), /^store-full/)
    assert.match(world.transact(set('/p/a', 5), create('/x', 6)), /^store-full/)
    const { tree } = world.copy
    const other = decodeSnapshot(before, limitsOf)
    assert.deepEqual([tree.keys(), tree.sequence], [other?.tree.keys(), other?.tree.sequence])
  })

  it('allows operations that do not grow the store, and judges a transaction as a whole', () => {
    const world = new World({ storeBytes: two })
    world.transact(create('/p/a', 10), create('/p/b', 10))
    assert.equal(world.do(set('/p/a', 10)), 'ok')
    assert.equal(world.transact(create('/p/c', 10), { type: 'delete', path: '/p/a' }), 'ok')
    world.configure({ storeBytes: 100 })
    assert.equal(world.do(set('/p/b', 9)), 'ok', 'it shrinks, although the store is over the limit')
    assert.match(world.do(set('/p/b', 10)), /^store-full/)
    assert.equal(world.do({ type: 'delete', path: '/p/b' }), 'ok')
  })

  it('its refusals outlive a snapshot', () => {
    const world = new World({ storeBytes: 100 })
    world.do(create('/a', 1))
    const read = decodeSnapshot(encodeSnapshot(world.copy), limitsOf)
    assert.deepEqual(read?.sessions.get(2)?.outcome(1), world.copy.sessions.get(2)?.outcome(1))
    assert.deepEqual(encodeSnapshot(read as StateCopy), encodeSnapshot(world.copy))
  })
})
