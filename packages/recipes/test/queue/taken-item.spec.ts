/** How a taken item reports its end while operations are pending. */
import assert from 'node:assert/strict'
import { getEventListeners } from 'node:events'
import { OperationAbandonedError, type Peer, type QuorateError } from '@quorate/peer'
import { queue, type TakenItem } from '@quorate/recipes'
import { type Member, SimulatedCluster } from '../support/cluster.ts'
import { storedOf } from '../support/queues.ts'

describe('a taken item', () => {
  let cluster: SimulatedCluster
  let holder: Member
  let peer: Peer
  let operator: Peer
  let item: TakenItem

  beforeEach(async () => {
    cluster = new SimulatedCluster(7, 3)
    const peers = cluster.members.map((member) => member.start().peer)
    await cluster.until('the cluster is ready', () =>
      peers.every(({ state, leader }) => state.session.isHeld && leader !== undefined),
    )
    holder = cluster.members.find(({ run }) => run?.peer.isLeader === false) ?? assert.fail()
    peer = holder.run?.peer ?? assert.fail()
    operator = peers.find((peer) => peer.isLeader) ?? assert.fail()
    let taken: TakenItem | undefined
    const work = queue(peer, 'work', { capacity: 1 })
    void work.put(new Uint8Array()).then(async () => {
      taken = await work.take()
    })
    await cluster.until('it is taken', () => taken !== undefined)
    item = taken ?? assert.fail()
  })

  const itemCount = () => storedOf(operator, 'work')?.items.size ?? 0

  /** Returns the error that the call rejects with, or undefined on success. */
  async function refusalOf(done: Promise<void>): Promise<QuorateError | undefined> {
    let refusal: { readonly error?: QuorateError } | undefined
    done.then(
      () => {
        refusal = {}
      },
      (error) => {
        refusal = { error }
      },
    )
    await cluster.until('it is over', () => refusal !== undefined, 20_000)
    return refusal?.error
  }

  it('aborts its signal when the queue is cleared during an abandoned done', async () => {
    // The holder still receives changes, but its requests are delayed.
    cluster.isolate(holder, true)
    const controller = new AbortController()
    const given = item.done({ signal: controller.signal }).catch((error: unknown) => error)
    controller.abort()
    const { settled } = (await given) as OperationAbandonedError
    void queue(operator, 'work').clear()
    const isRemoved = () => !storedOf(peer, 'work')?.items.size
    await cluster.until('it is removed', isRemoved, 1_000)
    cluster.rejoin(holder)

    let isSettled = false
    void settled.then((outcome) => {
      assert.equal(outcome, 'not-applied')
      isSettled = true
    })
    await cluster.until('the outcome is known', () => isSettled)
    assert.equal(item.signal.aborted, true)
    assert.equal(item.signal.reason.code, 'ERR_QUORATE_FORCE_RELEASED')
  })
  it('stops waiting for done when its session ends, and leaves no listeners', async () => {
    const { signal } = peer.state.session
    const forLong = new AbortController().signal
    cluster.isolate(holder)
    const refusal = await refusalOf(item.done({ signal: forLong }))
    assert.ok(refusal instanceof OperationAbandonedError, String(refusal))
    assert.equal(refusal.cause, signal.reason)
    assert.equal(item.isHeld, false)
    for (const each of [signal, forLong]) assert.equal(getEventListeners(each, 'abort').length, 0)
    cluster.rejoin(holder)
    assert.equal(await outcomeOf(refusal), 'not-applied')
    assert.equal((await refusalOf(item.done()))?.code, 'ERR_QUORATE_ITEM_LOST')
    assert.equal(itemCount(), 1)
  })

  it('is not reported as lost while the outcome of done is unknown', async () => {
    // Requests arrive, but replies are dropped.
    for (const other of cluster.members) {
      if (other !== holder) cluster.topology.cut(other.machine, holder.machine)
    }
    const refusal = await refusalOf(item.done())
    assert.ok(refusal instanceof OperationAbandonedError, String(refusal))
    assert.equal(refusal.outcome, 'unknown')
    assert.equal(await refusalOf(item.done()), refusal)
    assert.equal(itemCount(), 0)
    cluster.rejoin(holder)
    assert.equal(await outcomeOf(refusal), 'applied')
    assert.equal(await refusalOf(item.done()), undefined)
  })

  it('is not reported as lost by a stopping peer if done was applied', async () => {
    for (const other of cluster.members) {
      if (other !== holder) cluster.topology.cut(other.machine, holder.machine)
    }
    const controller = new AbortController()
    const given = refusalOf(item.done({ signal: controller.signal }))
    await cluster.until('it is done', () => itemCount() === 0)
    controller.abort()
    assert.ok((await given) instanceof OperationAbandonedError)
    void peer.stop()
    const again = refusalOf(item.done())
    cluster.rejoin(holder)
    assert.equal(await again, undefined)
  })

  it('does not delete a later item after an operator has removed it', async () => {
    const work = queue(operator, 'work', { capacity: 1 })
    let next: TakenItem | undefined
    const replace = async () => {
      await work.clear()
      await work.put(new Uint8Array([2]))
      next = await work.take()
    }
    void replace()
    await cluster.until('the next one is taken', () => next !== undefined)
    assert.equal((await refusalOf(item.done()))?.code, 'ERR_QUORATE_ITEM_LOST')
    assert.deepEqual([next?.value, next?.isHeld], [new Uint8Array([2]), true])
    assert.equal(await refusalOf(next?.done() ?? assert.fail()), undefined)
  })

  async function outcomeOf({ settled }: OperationAbandonedError): Promise<string | undefined> {
    let known: string | undefined
    void settled.then((outcome) => {
      known = outcome
    })
    await cluster.until('the outcome is known', () => known !== undefined, 20_000)
    return known
  }
})
