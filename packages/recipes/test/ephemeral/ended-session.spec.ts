/**
 * The session ends while an ephemeral key is being created. A late success would mislead the
 * caller: it already has a new session, and another peer may own the key.
 */
import assert from 'node:assert/strict'
import { OperationAbandonedError, type Peer, QuorateError } from '@quorate/peer'
import { type Member, SimulatedCluster } from '../support/cluster.ts'

const value = new Uint8Array([1])
const path = '/leader'
const ephemeral = { ephemeral: true }

const creators: Readonly<Record<string, (peer: Peer) => Promise<unknown>>> = {
  create: ({ state }) => state.create(path, value, ephemeral),
  'create, sequential,': ({ state }) =>
    state.create(path, value, { ...ephemeral, sequential: true }),
  'a transaction with one': ({ state }) =>
    state.transaction().set('/stays', value).create(path, value, ephemeral).commit(),
}

describe('an ephemeral key of a session that ends', function () {
  this.timeout(60_000)

  /**
   * Pauses the other peers until the caller's session has ended, then lets them commit its request.
   * On a slow network, its replica usually sees the result together with its next session.
   */
  async function ask(seed: number, make: (peer: Peer) => Promise<unknown>) {
    const cluster = new SimulatedCluster(seed, 3)
    for (const member of cluster.members) member.start()
    const isThere = ({ run }: Member) => run?.peer.state.session.isHeld === true
    await cluster.until('the cluster is ready', () => cluster.members.every(isThere))
    const asker = cluster.members.find(({ run }) => run?.peer.isLeader === false)
    assert.ok(asker?.run !== undefined)
    const { peer, process } = asker.run
    const others = cluster.members.filter((member) => member !== asker)
    await cluster.run(50 + 7 * seed)
    for (const { run } of others) run?.process.pause()
    const { id } = peer.state.session
    let reported: { readonly error: unknown; readonly isHeld: boolean } | undefined
    process.arrive('stream', () => {
      const report = (error?: unknown) => {
        reported = { error, isHeld: peer.state.session.isHeld }
      }
      make(peer).then(() => report(), report)
    })
    await cluster.run(6_000 + 40 * seed)
    cluster.topology.weather = { ...cluster.topology.weather, jitterMs: 30 }
    for (const { run } of others) run?.process.resume()
    await cluster.until('the call settles', () => reported !== undefined)
    const isNext = () => peer.state.session.isHeld && peer.state.session.id !== id
    await cluster.until('the next session has begun', isNext)
    assert.deepEqual(cluster.fatal, [])
    return { ...reported, state: peer.state }
  }

  for (const [what, make] of Object.entries(creators)) {
    it(`${what} rejects, and the error gives the outcome`, async () => {
      const held: boolean[] = []
      // Only some seeds hit the race, and which ones changes with the timing of the protocols.
      for (let seed = 1; seed <= 3 || (seed <= 30 && !held.includes(true)); seed++) {
        const { error, isHeld, state } = await ask(seed, make)
        assert.ok(error instanceof OperationAbandonedError, `seed ${seed}: ${error}`)
        assert.deepEqual([error.outcome, await error.settled], ['applied', 'applied'])
        assert.ok(error.cause instanceof QuorateError)
        assert.equal(error.cause.code, 'ERR_QUORATE_SESSION_OVER')
        assert.deepEqual(state.local.children('/').names, what.startsWith('a ') ? ['stays'] : [])
        held.push(isHeld === true)
      }
      assert.ok(held.includes(true), 'with one of these seeds the next session was already held')
    })
  }

  it('a write that is not ephemeral succeeds as usual', async () => {
    const { error, state } = await ask(3, ({ state }) => state.set('/stays', value))
    assert.equal(error, undefined)
    assert.ok(state.local.get('/stays') !== undefined)
  })
})
