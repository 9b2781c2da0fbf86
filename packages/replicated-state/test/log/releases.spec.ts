import assert from 'node:assert/strict'
import { StateCopy } from '../../src/index.ts'
import { Store } from '../../src/log/store.ts'
import { defaultCompaction } from '../../src/options.ts'
import { Outbox } from '../../src/outbox.ts'

/** A copy with a ticket at each path, and `padding` further entries. */
function copyWith(paths, padding, changes = {}) {
  const copy = new StateCopy()
  const settings = new Uint8Array()
  const configuration = { foundingId: 'a', voters: ['p'], seats: 1, settings, ...changes }
  const session = { peer: 'p', boot: { counter: 1, nonce: 'n' }, number: 1 }
  copy.apply({ type: 'configuration', term: 0, configuration })
  copy.apply({ type: 'open-session', term: 1, session })
  for (const [i, path] of paths.entries()) {
    const operation = { type: 'create', path, value: new Uint8Array(), ephemeral: true }
    const entry = { type: 'operation', term: 1, session: 2, acknowledged: 0, operation }
    copy.apply({ ...entry, sequence: i + 1 })
  }
  for (let i = 0; i < padding; i++) copy.apply({ type: 'noop', term: 1 })
  return copy
}

describe('the noted releases after a snapshot', () => {
  function notesAfter(snapshot) {
    const store = new Store({ outbox: new Outbox(), compaction: defaultCompaction })
    store.install(copyWith(['/kept', '/gone'], 0), [])
    store.copy.released.add('/kept').add('/gone')
    store.install(snapshot, [])
    assert.equal(store.copy, snapshot)
    return [...snapshot.released]
  }

  it('stay while their tickets do', () => {
    assert.deepEqual(notesAfter(copyWith(['/kept'], 5)), ['/kept'])
  })

  it('end with a recovery or another cluster, whose tickets may have the same paths', () => {
    assert.deepEqual(notesAfter(copyWith(['/kept'], 5, { epoch: 2 })), [])
    assert.deepEqual(notesAfter(copyWith(['/kept'], 5, { foundingId: 'b' })), [])
  })
})
