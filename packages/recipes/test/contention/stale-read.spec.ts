/**
 * A transaction arrives long after the read that it is based on, because its peer was cut off. The
 * keys were deleted and recreated meanwhile, and have the same versions that it saw.
 */
import assert from 'node:assert/strict'
import type { Peer } from '@quorate/peer'
import { doubleBarrier, type Participation } from '@quorate/recipes'
import { type Member, SimulatedCluster } from '../support/cluster.ts'
import { overlaid, withState } from '../support/overridden-peer.ts'

describe('a transaction based on a stale read', () => {
  let cluster: SimulatedCluster
  let peer: Peer
  let late: Peer
  let isCommitting: boolean
  let arrive: () => void

  beforeEach(async () => {
    cluster = new SimulatedCluster(7, 1)
    const [member] = cluster.members as [Member]
    peer = member.start().peer
    await cluster.until('the cluster is ready', () => peer.state.session.isHeld)
    const arrival = Promise.withResolvers<void>()
    arrive = arrival.resolve
    isCommitting = false
    late = withState(peer, ({ transaction }) => ({
      transaction: () => {
        const real = transaction.call(peer.state)
        const commit = async () => {
          isCommitting = true
          await arrival.promise
          return await real.commit()
        }
        return overlaid(real, { commit })
      },
    }))
  })

  /** Tracks the result of a call while the simulation continues. */
  function ask<T>(call: Promise<T>): { value?: T; isDone: boolean } {
    const answer: { value?: T; isDone: boolean } = { isDone: false }
    void call.then((value) => Object.assign(answer, { value, isDone: true }))
    return answer
  }

  async function done<T>(call: Promise<T>): Promise<T> {
    const answer = ask(call)
    await cluster.until('it is done', () => answer.isDone)
    return answer.value as T
  }

  it('does not enter a running round after a nested barrier kept the empty container', async () => {
    const enter = (one: Peer, name: string, count: number) =>
      doubleBarrier(one, name, { count }).enter()
    const enterBoth = () => done(Promise.all([enter(peer, 'job', 2), enter(peer, 'job', 2)]))
    const before = await enterBoth()
    const part = await done(enter(peer, 'job/part', 1))
    await done(Promise.all(before.map((one) => one.leave())))
    const entering = ask<Participation>(enter(late, 'job', 2))
    await cluster.until('it is on its way', () => isCommitting)
    await done(part.leave())
    const [first, second] = await enterBoth()
    arrive()
    await cluster.run(100)
    const leaving = ask(first.leave())
    await cluster.run(100)
    assert.deepEqual([second.isHeld, leaving.isDone], [true, false], 'the other one is still in')
    await done(second.leave())
    await cluster.until('all have left', () => leaving.isDone)
    const third = await done(enter(peer, 'job', 2))
    await cluster.until('it is in the next round', () => entering.isDone)
    assert.equal(entering.value?.round, third.round)
  })
})
