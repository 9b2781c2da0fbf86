import assert from 'node:assert/strict'
import { StateCopy } from '@quorate/replicated-state'
import { Mirror } from '../../../src/worker/main/mirror.ts'

function copyWithTicket() {
  const copy = new StateCopy()
  const configuration = { foundingId: 'a', voters: ['p'], seats: 1, settings: new Uint8Array() }
  const session = { peer: 'p', boot: { counter: 1, nonce: 'n' }, number: 1 }
  const operation = { type: 'create', path: '/t', value: new Uint8Array(), ephemeral: true }
  copy.apply({ type: 'configuration', term: 0, configuration })
  copy.apply({ type: 'open-session', term: 1, session })
  copy.apply({ type: 'operation', term: 1, session: 2, sequence: 1, acknowledged: 0, operation })
  return copy
}

describe("the main thread's released tickets", () => {
  it('come only from its own cluster, after the earlier entries, and for keys that exist', () => {
    const copy = copyWithTicket()
    const mirror = new Mirror(() => {})
    mirror.install(copy)
    const released = { cluster: 'a', index: 3, paths: ['/t', '/gone'] }

    assert.deepEqual(mirror.noteReleased({ ...released, cluster: 'b' }), [])
    assert.deepEqual(mirror.noteReleased({ ...released, index: 4 }), [])
    assert.deepEqual(mirror.noteReleased(released), ['/t'])
    assert.deepEqual([...copy.released], ['/t'])
    copy.apply({ type: 'end-session', term: 1, session: 2, isClosing: true })
    assert.equal(copy.released.size, 0)
  })

  it('stay through a snapshot', () => {
    const mirror = new Mirror(() => {})
    mirror.install(copyWithTicket())
    mirror.noteReleased({ cluster: 'a', index: 3, paths: ['/t'] })
    mirror.install(copyWithTicket())
    assert.deepEqual([...mirror.cluster.state.replica.released], ['/t'])
  })
})
