/**
 * Objects that a peer returns belong to the application. Modifying them changes neither what other
 * callers see nor the replica, which would otherwise diverge from the other replicas.
 */
import assert from 'node:assert/strict'
import { bootstrapPeers, bytes, stopAll, text, uniqueCluster } from '@quorate/test-support/peers'
import type { Peer, WatchBatch } from 'quorate'

/** Drops `readonly`, as a program without types does. */
type Writable<T> = { -readonly [K in keyof T]: Writable<T[K]> }

function writable<T>(value: T): Writable<T> {
  return value as Writable<T>
}

async function batchOf(watch: AsyncIterator<WatchBatch>): Promise<WatchBatch> {
  const { done, value } = await watch.next()
  assert.ok(!done)
  return value
}

describe('objects that a peer returns', function () {
  this.timeout(30_000)

  let peers: Peer[]
  let peer: Peer

  before(async () => {
    peers = await bootstrapPeers(1, {
      cluster: uniqueCluster('handed-out'),
      discovery: { lan: false },
    })
    peer = peers[0] as Peer
  })

  after(() => stopAll(peers))

  it('keys: modifying one changes neither the stored value nor the version', async () => {
    const { state } = peer
    await state.set('/keys/a', bytes('one'))
    for (const key of [state.local.get('/keys/a'), await state.get('/keys/a')]) {
      assert.ok(key !== undefined)
      key.value.fill(0)
      writable(key).version = 77
    }
    assert.equal(text(state.local.get('/keys/a')?.value), 'one')
    assert.equal((await state.set('/keys/a', bytes('two'), { ifVersion: 1 })).version, 2)
  })

  it('names: changing the list of children changes no other list', () => {
    const { local } = peer.state
    writable(local.children('/').names).length = 0
    assert.deepEqual(local.children('/').names, ['keys'])
  })

  it('watches: modifying a batch does not affect other watches', async () => {
    const { state } = peer
    const [first, second] = [state.watch('/watched'), state.watch('/watched')]
    await state.set('/watched/a', bytes('one'))
    const reported = await batchOf(first)
    assert.ok(reported.type === 'changes' && reported.changes[0] !== undefined)
    reported.changes[0].value.fill(0)
    writable(reported.changes).length = 0
    const other = await batchOf(second)
    assert.ok(other.type === 'changes')
    assert.equal(text(other.changes[0]?.value), 'one')
    const whole = state.watch('/watched', { from: 'snapshot' })
    const entries = await batchOf(whole)
    assert.ok(entries.type === 'resync' && entries.entries[0] !== undefined)
    entries.entries[0].value.fill(0)
    assert.equal(text(state.local.get('/watched/a')?.value), 'one')
    await Promise.all([first.return?.(), second.return?.(), whole.return?.()])
  })

  it('members and inspect(): modifying them does not affect the peer', () => {
    const { members, id, name } = peer
    const mine = members.get(id)
    assert.ok(mine !== undefined)
    writable(mine).name = 'somebody else'
    mine.tags.fill(0)
    writable(members.list()).length = 0
    assert.deepEqual(
      members.list().map((member) => member.name),
      [name],
    )
    assert.notDeepEqual(members.get(id)?.tags, mine.tags)
    const { voters } = peer.inspect() as unknown as { voters: string[] }
    voters.push('nobody')
    assert.deepEqual((peer.inspect() as unknown as { voters: string[] }).voters, [id])
  })
})
