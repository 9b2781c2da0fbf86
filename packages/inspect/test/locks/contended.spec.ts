import assert from 'node:assert/strict'
import type { Peer } from '@quorate/peer'
import { leaderElection, lock, readWriteLock, semaphore } from '@quorate/recipes'
import { createTestCluster, type TestCluster } from '@quorate/testing'
import { findContended, viewOf } from '../../src/index.ts'

describe('the holders and waiters that the tools show', () => {
  let cluster: TestCluster
  let peer: Peer
  beforeEach(async () => {
    cluster = await createTestCluster({ size: 1 })
    peer = cluster.peers[0] as Peer
  })
  afterEach(() => cluster.dispose())

  async function join(...calls: (() => Promise<unknown>)[]): Promise<void> {
    for (const call of calls) {
      call().catch(() => {})
      await peer.state.set('/wait', new Uint8Array())
      await peer.state.sync()
    }
  }

  const queueOf = (name: string) => findContended(viewOf(peer), name)[0]?.queue
  const holdersOf = (name: string) => queueOf(name)?.map(({ isHolder }) => isHolder)

  it('are those that each recipe reports', async () => {
    const pool = semaphore(peer, 'pool', { permits: 2 })
    const shared = readWriteLock(peer, 'a/b')
    const odd = lock(peer, '../odd')
    const election = leaderElection(peer, 'chair')
    const { read, write } = shared
    await join(
      ...[pool, pool, pool, read, read, write, read, odd, odd].map((one) => () => one.acquire()),
      () => election.campaign(),
    )
    assert.deepEqual(holdersOf('pool'), [true, true, false])
    assert.deepEqual(holdersOf('a/b'), [true, true, false, false])
    assert.deepEqual(holdersOf('chair'), [true])
    for (const [name, recipe] of Object.entries({ pool, 'a/b': shared, '../odd': odd })) {
      assert.deepEqual(queueOf(name), await recipe.queue())
    }
  })

  it('are one queue for a lock and a read-write lock of one name', async () => {
    const { read, write } = readWriteLock(peer, 'a')
    await join(...[lock(peer, 'a'), read, write].map((one) => () => one.acquire()))
    const [{ kind, queue }, ...others] = findContended(viewOf(peer))
    assert.deepEqual([kind, others], ['read-write-locks', []])
    assert.deepEqual(
      queue.map(({ mode, isHolder }) => `${mode} ${isHolder}`),
      ['lock true', 'read false', 'write false'],
    )
  })

  it("take a semaphore's permits from the next key if the first was overwritten", async () => {
    const pool = semaphore(peer, 'pool', { permits: 2 })
    await join(...[1, 2, 3].map(() => () => pool.acquire()))
    await peer.state.set(queueOf('pool')?.[0]?.path ?? '', new Uint8Array([1]))
    assert.deepEqual(holdersOf('pool'), [true, true, false])
  })

  it('include a lock whose key has only the start of its name', async () => {
    await lock(peer, 'x'.repeat(5_000)).acquire()
    const found = findContended(viewOf(peer))
    assert.deepEqual(
      found.map(({ isTruncated, queue }) => [isTruncated, queue.length]),
      [[true, 1]],
    )
  })
})
