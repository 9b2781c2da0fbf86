/** A lock is the write side of the read-write lock of its name. */
import assert from 'node:assert/strict'
import { lock, readWriteLock } from '@quorate/recipes'
import { createTestCluster } from '../support/test-cluster.ts'

const sidesOf = (peer, name) => {
  const { read, write } = readWriteLock(peer, name)
  return { read, write, lock: lock(peer, name), joint: lock(peer, ['other', name]) }
}

describe('a lock and a read-write lock of one name', function () {
  this.timeout(60_000)

  for (const [kind, name] of Object.entries({
    plain: 'a/b',
    escaped: '..',
    long: 'x'.repeat(1_500),
  })) {
    it(`exclude each other, except two readers, and share their tokens, if the name is ${kind}`, async () => {
      await using cluster = await createTestCluster({ size: 2, limits: { pathBytes: 2_048 } })
      const [ours, theirs] = cluster.peers.map((peer) => sidesOf(peer, name))
      let token = 0n
      for (const [first, side] of Object.entries(ours)) {
        await using held = await side.acquire()
        assert.ok(held.fencingToken > token)
        token = held.fencingToken
        for (const [second, other] of Object.entries(theirs)) {
          const mayShare = first === 'read' && second === 'read'
          assert.equal(await other.tryRun(() => true), mayShare || undefined, `${first}, ${second}`)
        }
      }
      const { local } = cluster.peers[0].state
      await cluster.until(() => local.children('/recipes').names.length === 0)
    })
  }

  it('serve their callers in one order, and list each once', async () => {
    await using cluster = await createTestCluster({ size: 1 })
    const [peer] = cluster.peers
    const sides = sidesOf(peer, 'a')
    const held = await sides.read.acquire()
    const [modes, served, runs] = [['lock', 'read', 'write', 'lock'], [], []]
    for (const mode of modes) {
      runs.push(sides[mode].run(() => served.push(mode)))
      await cluster.advance(10)
    }
    for (const recipe of [sides.lock, readWriteLock(peer, 'a')]) {
      const queue = (await recipe.queue()).map(({ mode, isHolder }) => [mode, isHolder])
      assert.deepEqual(queue, [['read', true], ...modes.map((mode) => [mode, false])])
    }
    await held.release()
    await Promise.all(runs)
    assert.deepEqual(served, modes)
  })

  for (const recipe of [lock, readWriteLock]) {
    it(`free a frozen writer's lock at once in forceRelease of ${recipe.name}`, async () => {
      await using cluster = await createTestCluster()
      const leader = await cluster.leader()
      const frozen = cluster.peers.find((peer) => peer !== leader)
      await readWriteLock(frozen, 'a').write.acquire()
      cluster.pause(frozen)
      const removed = await recipe(leader, 'a').forceRelease()
      assert.deepEqual(
        removed.map(({ mode }) => mode),
        ['write'],
      )
      assert.equal(await readWriteLock(leader, 'a').write.tryRun(() => 'ran'), 'ran')
    })
  }
})
