/** Aborts recipes with a reason that looks like a lost race. */
import assert from 'node:assert/strict'
import { barrier, counter, doubleBarrier, queue } from '@quorate/recipes'
import { bootstrapPeers, bytes, stopAll, uniqueCluster } from '@quorate/test-support/peers'
import { within } from '@quorate/test-support/until'
import type { AbortOptions, Peer } from 'quorate'

const asked: readonly [string, (peer: Peer, options: AbortOptions) => Promise<unknown>][] = [
  ['put', (peer, options) => queue(peer, 'q', { capacity: 99 }).put(bytes('x'), options)],
  ['tryPut', (peer, options) => queue(peer, 'q', { capacity: 99 }).tryPut(bytes('x'), options)],
  ['take', (peer, options) => queue(peer, 'empty', { capacity: 99 }).take(options)],
  ['tryTake', (peer, options) => queue(peer, 'full', { capacity: 99 }).tryTake(options)],
  ['add', (peer, options) => counter(peer, 'c').add(1n, options)],
  ['enter', (peer, options) => doubleBarrier(peer, 'd', { count: 2 }).enter(options)],
  ['wait', (peer, options) => barrier(peer, 'b').wait(options)],
]

describe("a call that is aborted with another operation's error", () => {
  let peers: readonly Peer[]
  const errors: Error[] = []

  before(async () => {
    peers = await bootstrapPeers(1, { cluster: uniqueCluster('given-up') })
    const [{ state }] = peers as [Peer]
    await queue(peers[0] as Peer, 'full', { capacity: 99 }).put(bytes('x'))
    for (const refused of [
      () => state.set('/x', bytes(''), { ifVersion: 7 }),
      () => state.delete('/x'),
      () => state.create('/recipes', bytes('')).then(() => state.create('/recipes', bytes(''))),
    ]) {
      errors.push(
        await refused().then(
          () => assert.fail('it was not rejected'),
          (error) => error,
        ),
      )
    }
  })

  after(async () => await stopAll(peers))

  for (const [name, ask] of asked) {
    it(`${name} rejects with that error, whenever the abort comes`, async () => {
      const [peer] = peers as [Peer]
      for (const error of errors) {
        await assert.rejects(ask(peer, { signal: AbortSignal.abort(error) }), error)
        const control = new AbortController()
        // In the middle, between one step and the next.
        void peer.state.sync().then(() => control.abort(error))
        const done = ask(peer, { signal: control.signal })
        const reason = await within(
          'it ends',
          done.then(undefined, (reason: unknown) => reason),
        )
        // The call may have finished first.
        if (reason instanceof Error) assert.ok(isOf(reason, error), String(reason))
      }
    })
  }
})

/** Matches the reason itself, or the error of an operation that was in flight. */
function isOf(reason: Error, error: Error): boolean {
  return reason === error || reason.cause === error
}
