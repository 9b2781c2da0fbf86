import assert from 'node:assert/strict'
import { defaultLimits, StateCopy } from '../../src/index.ts'
import { decodeSnapshot } from '../../src/snapshot/reader.ts'
import { encodeSnapshot } from '../../src/snapshot/snapshot.ts'

const limitsOf = ([isEnabled]) => ({ ...defaultLimits, ...(isEnabled && { addKeepsExpiry: true }) })

/** A copy with one session. `configure` enables the feature of `limits`, or leaves it off. */
function setUp(limits) {
  let copy = new StateCopy(undefined, limits)
  let sequence = 0
  const configure = (isOn) => {
    const configuration = {
      foundingId: 'f',
      voters: ['a'],
      seats: 1,
      settings: Uint8Array.of(isOn),
    }
    copy.apply({ type: 'configuration', term: 1, configuration })
  }
  const expiryAfter = (time, operation) => {
    const entry = { type: 'operation', term: 1, session: 2, acknowledged: 0, time, operation }
    copy.apply({ ...entry, sequence: ++sequence })
    return copy.tree.get(operation.path).expiresAt
  }
  const restore = () => {
    copy = decodeSnapshot(encodeSnapshot(copy), limits)
  }
  configure(0)
  const session = { peer: 'a', boot: { counter: 1, nonce: 'n' }, number: 1 }
  copy.apply({ type: 'open-session', term: 1, session })
  return { configure, expiryAfter, restore }
}

describe('an addition to a key with a time to live', () => {
  it('restarts it until the entry that enables the feature, and then keeps it, also after a snapshot', () => {
    const { configure, expiryAfter, restore } = setUp(limitsOf)
    const add = { type: 'add', path: '/n', delta: '1', ttlMs: 1_000 }
    assert.deepEqual([expiryAfter(10, add), expiryAfter(20, add)], [1_010, 1_020])
    configure(1)
    assert.equal(expiryAfter(30, add), 1_020)
    restore()
    assert.equal(expiryAfter(40, add), 1_020)
    assert.equal(expiryAfter(50, { type: 'set', path: '/n', value: Buffer.from('7') }), 1_050)
  })

  it('sets a missing expiry from the entry that enables that feature, but not that of an ephemeral key or a container', () => {
    const limits = ([isOn]) => ({ ...limitsOf([1]), ...(isOn && { addSetsExpiry: true }) })
    const { configure, expiryAfter } = setUp(limits)
    const add = (path, ttlMs) => ({ type: 'add', path, delta: '1', ttlMs })
    assert.deepEqual(
      [expiryAfter(10, add('/n')), expiryAfter(20, add('/n', 100))],
      [undefined, undefined],
    )
    configure(1)
    assert.equal(expiryAfter(30, add('/n')), undefined)
    assert.deepEqual([expiryAfter(40, add('/n', 100)), expiryAfter(50, add('/n', 900))], [140, 140])
    for (const kind of ['ephemeral', 'container']) {
      const path = `/${kind}`
      expiryAfter(60, { type: 'create', path, value: Buffer.from('1'), [kind]: true })
      assert.equal(expiryAfter(70, add(path, 100)), undefined)
    }
  })
})
