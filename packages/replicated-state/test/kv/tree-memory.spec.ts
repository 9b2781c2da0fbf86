/** The memory that a state retains for keys that were changed. */
import assert from 'node:assert/strict'
import { setImmediate as nextTurn } from 'node:timers/promises'
import { setFlagsFromString } from 'node:v8'
import { runInNewContext } from 'node:vm'
import { StateCopy } from '../../src/kv/state-copy.ts'
import { configuration } from '../support/harness.ts'

function opened() {
  const copy = new StateCopy()
  const session = { peer: 'a', boot: { counter: 1, nonce: 'n' }, number: 1 }
  copy.apply({ type: 'configuration', term: 0, configuration })
  copy.apply({ type: 'open-session', term: 0, session })
  let sequence = 0
  const set = (path: string, byte: number) => {
    const operation = { type: 'set', path, value: new Uint8Array(100).fill(byte) } as const
    const acknowledged = sequence++
    copy.apply({ type: 'operation', term: 0, session: 2, sequence, acknowledged, operation })
  }
  return { tree: copy.tree, set }
}

describe('keys that were changed', () => {
  it('leave no pages behind, though each of those held a key that stays', async () => {
    const { tree, set } = opened()
    const pages: WeakRef<object>[] = []
    for (let i = 0; i < 100; i++) {
      for (let times = 0; times < 150; times++) set('/hot', times)
      set(`/cold/${i}`, i)
      pages.push(new WeakRef(tree.get('/hot')?.value.buffer ?? assert.fail('the key exists')))
    }
    setFlagsFromString('--expose-gc')
    // A weak reference keeps its target until the end of the job that created it.
    await nextTurn()
    runInNewContext('gc')()
    const { length } = pages.filter((page) => page.deref() !== undefined)
    assert.ok(length <= 4, `${length} pages`)
    assert.equal(tree.size, 101)
  })

  it('are reported as of the revision of a resync, however late it is read', () => {
    const { tree, set } = opened()
    set('/a', 1)
    const resync = tree.entries('/', true)
    for (let i = 0; i < 1_000; i++) set(i % 2 === 0 ? '/a' : '/b', 2)
    const reported = resync.entries.map(({ path, revision, value }) => [path, revision, value[0]])
    assert.deepEqual(reported, [['/a', resync.revision, 1]])
  })
})
