/** The gossip view neither leaks during a long watch nor reacts to unrelated writes. */
import assert from 'node:assert/strict'
import { EventEmitter } from 'node:events'
import { availableView, type GossipPeer } from '../../src/services/available-view.ts'

/** A fake watch that yields one unrelated change, then waits and counts promise reactions. */
function watchOf(counted: { reactions: number }) {
  let hasReported = false
  const over = Promise.withResolvers<IteratorResult<unknown>>()
  const then = over.promise.then.bind(over.promise)
  Reflect.set(over.promise, 'then', (...words: Parameters<typeof then>) => {
    counted.reactions++
    return then(...words)
  })
  return {
    next: () => {
      if (hasReported) return over.promise
      hasReported = true
      return Promise.resolve({ done: false, value: {} })
    },
    return: () => {
      over.resolve({ done: true, value: undefined })
      return Promise.resolve({ done: true, value: undefined })
    },
    [Symbol.asyncIterator]() {
      return this
    },
  }
}

describe('the available view', () => {
  it('waits for changes even if the key that it watches to detect a stop exists', async () => {
    const counted = { reactions: 0 }
    const events = new EventEmitter()
    const state = { watch: () => watchOf(counted) }
    const peer = Object.assign(events, {
      id: 'me',
      state,
      members: { list: () => [] },
    }) as unknown as GossipPeer
    const changes = availableView(peer, 'api').changes({})
    let reported = 0
    const watched = (async () => {
      for await (const _ of changes) reported++
    })()
    const turn = () => new Promise((resolve) => setImmediate(resolve))
    // Use microtasks, because a busy loop on that key would starve the event loop.
    for (let i = 0; i < 1_000; i++) await null
    assert.equal(reported, 1)
    for (let i = 0; i < 100; i++) {
      events.emit('member:update', {})
      await turn()
    }
    assert.equal(reported, 101)
    assert.ok(counted.reactions < 5, `${counted.reactions} reactions wait for the end of the peer`)
    void changes.return()
    events.emit('member:update', {})
    await watched
  })
})
