import assert from 'node:assert/strict'
import { encodeTags } from '@quorate/cluster'
import { features, StateCopy } from '@quorate/replicated-state'
import { EphemeralKeys } from '../../src/state/ephemeral-keys.ts'
import { TicketReleases } from '../../src/state/ticket-releases.ts'

function setUp() {
  const [sessions, members, tree] = [new StateCopy().sessions, new Map(), new Map()]
  const counts = { lookUps: 0 }
  let [list, last] = [[], undefined]
  const membership = {
    members: () => list,
    get: (id) => ++counts.lookUps && members.get(id),
  }
  const read = Promise.withResolvers()
  const requests = {
    async operate(operation, _signal, _force, onCommitted) {
      last = operation
      onCommitted?.({ keys: [operation] }, 1)
    },
    read: (take) => read.promise.then(take),
  }
  const cluster = { membership, state: { sessions, tree } }
  const keys = new EphemeralKeys(cluster, requests, { endOf: () => 'session-expired' })
  const releases = new TicketReleases(cluster, requests, keys)
  let handle = 0
  return {
    ...{ sessions, tree, counts, keys, read },
    meet(id, isNew) {
      const featureBits = isNew ? 2 ** features.length - 1 : 0
      members.set(id, { tags: encodeTags({ featureBits, priority: 0, epoch: 1 }) })
      list = [...members.values()]
    },
    open: (peer) => sessions.open({ handle: ++handle, id: { peer }, keys: new Set(), bytes: 0 }),
    async isEarly() {
      await releases.delete('/recipes/locks/a/lock-1', undefined, () => {})
      return last.isRelease === true
    },
  }
}

describe("a ticket's release", () => {
  it('looks at the sessions only after they or the members have changed', async () => {
    const { sessions, counts, meet, open, isEarly } = setUp()
    for (let id = 0; id < 100; id++) {
      meet(id, true)
      open(id)
    }
    for (let i = 0; i < 100; i++) assert.equal(await isEarly(), true)
    assert.equal(counts.lookUps, 100)
    meet('old', false)
    assert.equal(await isEarly(), true)
    open('old')
    assert.equal(await isEarly(), false)
    sessions.end(sessions.of('old'))
    assert.equal(await isEarly(), true)
    meet(7, false)
    assert.equal(await isEarly(), false)
  })

  it('is not followed by an earlier set of a lost ephemeral key', async () => {
    const { tree, keys, read, isEarly } = setUp()
    await keys.operate({ type: 'create', path: '/k', ephemeral: true })
    const set = keys.operate({ type: 'set', path: '/k' })
    await isEarly()
    tree.set('/k', {})
    read.resolve()
    await assert.rejects(set, { code: 'ERR_QUORATE_SESSION_OVER' })
  })
})
