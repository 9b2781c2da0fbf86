import assert from 'node:assert/strict'
import { maxTtlMs } from '@quorate/replicated-state'
import { errors, opcodes } from '../src/index.ts'
import { containerScanEveryMs } from '../src/limits.ts'
import { deletionOf } from '../src/nodes/imported-containers.ts'
import { Bench, create } from './support/bench.ts'

/** A gateway whose `/latch` was emptied by an import. */
function imported(): Bench {
  const bench = new Bench()
  const record = {
    zxids: { created: 0n, changed: 0n, childrenChanged: 0n },
    ...{ createdAt: 1, changedAt: 1, dataChanges: 0, aclChanges: 0, childrenCreated: 7 },
    ...{ acl: [], isNull: false, lingers: 'container' as const },
  }
  const key = { path: '/latch', value: new Uint8Array(), version: 1, isContainer: false }
  const nodes = [{ ...key, ttlMs: maxTtlMs, record }]
  bench.operate({ type: 'restore', wallMs: 1, nodes, counters: [], deleted: [] })
  return bench
}

describe('an imported container', () => {
  it('stays while no client uses it', () => {
    const bench = imported()
    bench.pass(10 * containerScanEveryMs)
    bench.copy.apply({ type: 'expire-keys', term: 1, time: 365 * 86_400_000 })
    assert.ok(bench.copy.tree.has('/latch'))
  })

  it('keeps its counter, stays while it has a child, and goes 30 to 60 s after the last one', () => {
    const bench = imported()
    const { tree } = bench.copy
    const client = bench.connect()
    client.request(opcodes.create, create('/latch/n-', '', 3))
    assert.deepEqual(client.errors(), [errors.ok])
    bench.pass(3 * containerScanEveryMs, client)
    assert.ok(tree.has('/latch') && tree.has('/latch/n-0000000007'))
    client.request(opcodes.close)
    bench.pass(containerScanEveryMs)
    assert.ok(tree.has('/latch'))
    bench.pass(containerScanEveryMs + 100)
    assert.ok(!bench.copy.records.exists('/latch'))
  })

  it('is not deleted if it has got a child or new data since the gateway looked', () => {
    for (const path of ['/latch/child', '/latch']) {
      const bench = imported()
      const deletion = deletionOf('/latch', bench.copy.tree.get('/latch')?.revision ?? 0)
      bench.operate({ type: 'set', path, value: Uint8Array.of(1) })
      assert.throws(() => bench.operate(deletion), /invalid operation/)
      assert.equal(bench.copy.records.of('/latch').lingers, 'container')
      assert.ok(bench.copy.tree.has('/latch'))
    }
  })
})
