/** Barriers of `@quorate/recipes` on a test cluster. */
import assert from 'node:assert/strict'
import { setImmediate } from 'node:timers/promises'
import { barrier, doubleBarrier, type Participation } from '@quorate/recipes'
import { overlaid, withState } from '@quorate/test-support/overridden-peer'
import { bytes } from '@quorate/test-support/peers'
import { until, within } from '@quorate/test-support/until'
import type { Peer } from 'quorate'
import { createTestCluster, type TestCluster } from 'quorate/testing'

describe('barriers', function () {
  this.timeout(30_000)
  let cluster: TestCluster
  let peers: readonly [Peer, Peer, Peer]
  let name = ''
  let count = 0

  before(async () => {
    cluster = await createTestCluster({ size: 3 })
    peers = cluster.peers as unknown as typeof peers
  })

  after(async () => await cluster.dispose())

  beforeEach(() => {
    name = `barrier-${++count}`
  })

  async function leaving(): Promise<Peer> {
    return await cluster.addPeer({ name: 'leaving' })
  }

  /** Tracks whether the promise has resolved. */
  function followed<T>(promise: Promise<T>): { readonly done: Promise<T>; isDone: boolean } {
    const one = { done: promise, isDone: false }
    promise.then(
      () => {
        one.isDone = true
      },
      () => {},
    )
    return one
  }

  describe('a single barrier', () => {
    it('is closed until it is opened, lets all pass, and can be closed again', async () => {
      const [a, b, c] = peers.map((peer) => barrier(peer, name))
      assert.ok(a && b && c)
      assert.equal(await a.isOpen(), false)
      const waiting = [followed(a.wait()), followed(b.wait()), followed(c.wait())]
      await Promise.all(peers.map((peer) => peer.state.sync()))
      assert.ok(waiting.every(({ isDone }) => !isDone))
      await b.open()
      await within('all pass', Promise.all(waiting.map(({ done }) => done)))
      await c.open()
      await within('a later caller also passes', a.wait())
      assert.equal(await a.isOpen(), true)
      await a.close()
      await b.close()
      const late = followed(c.wait())
      await Promise.all(peers.map((peer) => peer.state.sync()))
      assert.deepEqual([late.isDone, await c.isOpen()], [false, false])
      await a.open()
      await within('it passes', late.done)
    })

    it('stays open when its opener stops, and rejects a wait on a peer that stops', async () => {
      const peer = await leaving()
      const waiting = barrier(peer, `${name}-other`).wait()
      const refused = assert.rejects(waiting, { code: 'ERR_QUORATE_STOPPED' })
      await barrier(peer, name).open()
      await peer.stop()
      await within('it is refused', refused)
      await assert.rejects(barrier(peer, name).wait(), { code: 'ERR_QUORATE_STOPPED' })
      await within('it is open', barrier(peers[0], name).wait())
    })

    it('lets a wait be cancelled', async () => {
      const controller = new AbortController()
      const waiting = barrier(peers[0], name).wait({ signal: controller.signal })
      await peers[0].state.sync()
      controller.abort(new Error('enough'))
      await assert.rejects(within('it ends', waiting), /enough/)
      assert.throws(() => barrier(peers[0], ''), { code: 'ERR_QUORATE_OPTION' })
    })
  })

  describe('a double barrier', () => {
    const at = (i: number, among = 3) => doubleBarrier(peers[i] as Peer, name, { count: among })
    const keys = () => peers[0].state.local.children(`/recipes/double-barriers/${name}`).names
    const members = async () => {
      await peers[0].state.sync()
      return keys().length
    }

    async function entering(i: number, among = 3, signal?: AbortSignal) {
      const before = await members()
      const one = followed(at(i, among).enter({ signal }))
      await until('it is waiting', async () => (await members()) > before || one.isDone)
      return one
    }

    it('opens when enough members have entered, and releases them when all have left', async () => {
      const first = await entering(0)
      const second = await entering(1)
      assert.deepEqual([first.isDone, second.isDone], [false, false])
      const third = await within('the last one enters', at(2).enter())
      const all = [await first.done, await second.done, third]
      assert.equal(new Set(all.map(({ round }) => round)).size, 1)
      assert.ok(all.every(({ isHeld, signal }) => isHeld && !signal.aborted))
      const [a, b, c] = all.map(({ leave }) => leave)
      assert.ok(a && b && c)
      const left = [followed(a()), followed(b())]
      await until('two have left', async () => (await members()) === 1)
      // Every watcher of that change has received it by now.
      await Promise.all(peers.map((peer) => peer.state.sync()))
      assert.ok(left.every(({ isDone }) => !isDone))
      assert.deepEqual(
        all.map(({ isHeld }) => isHeld),
        [false, false, true],
      )
      await within('all', Promise.all([c(), ...left.map(({ done }) => done)]))
      assert.equal(await peers[0].state.get(`/recipes/double-barriers/${name}`), undefined)
    })

    it('makes a caller that arrives during a round wait for the next one', async () => {
      const [a, b] = await Promise.all([at(0, 2).enter(), at(1, 2).enter()])
      const late = followed(at(2, 2).enter())
      await Promise.all([peers[0].state.sync(), peers[2].state.sync()])
      assert.deepEqual([late.isDone, await members()], [false, 2])
      const left = Promise.all([a.leave(), b.leave()])
      const again = followed(at(0, 2).enter())
      await within('they have left', left)
      const next = await within('the next round', Promise.all([late.done, again.done]))
      assert.equal(next[0].round, next[1].round)
      assert.notEqual(next[0].round, a.round)
      await Promise.all(next.map((each) => each[Symbol.asyncDispose]()))
    })

    it('splits many concurrent callers into rounds of exactly its size', async () => {
      const rounds = new Map<string, number>()
      const once = async (one: Participation) => {
        rounds.set(one.round, (rounds.get(one.round) ?? 0) + 1)
        await one.leave()
      }
      const all = Array.from({ length: 9 }, (_, i) =>
        at(i % 3)
          .enter()
          .then(once),
      )
      await within('all rounds', Promise.all(all), 20_000)
      assert.deepEqual([...rounds.values()], [3, 3, 3])
    })

    it('does not count a member that stops before it opens, and treats a later stop as leaving', async () => {
      const peer = await leaving()
      const own = doubleBarrier(peer, name, { count: 2 })
      const gone = assert.rejects(own.enter(), { code: /SESSION_OVER|STOPPED/ })
      await until('it is waiting', async () => (await members()) === 1)
      // Otherwise it may be stopped before it knows that itself, and report an abandoned operation.
      await peer.state.sync()
      await peer.stop()
      await within('it is refused', gone)
      const first = await entering(0, 2)
      assert.equal(first.isDone, false)
      const other = await leaving()
      const second = await doubleBarrier(other, name, { count: 2 }).enter()
      const a = await within('both are in', first.done)
      const left = followed(a.leave())
      await until('one has left', async () => (await members()) === 1)
      assert.equal(left.isDone, false)
      await other.stop()
      assert.equal(second.signal.aborted, true)
      await within('all have left', left.done)
    })

    it('does not wait for a member that is cancelled while the last one enters', async () => {
      const controller = new AbortController()
      const first = await entering(0, 2, controller.signal)
      // One peer's operations are applied in order, so the round opens before the key is deleted.
      const hasty = withState(peers[0], (state) => ({
        transaction: () => {
          const real = state.transaction()
          const commit = () => {
            const committed = real.commit()
            controller.abort(new Error('enough'))
            return committed
          }
          return overlaid(real, { commit })
        },
      }))
      const entered = doubleBarrier(hasty, name, { count: 2 }).enter()
      await assert.rejects(within('it is cancelled', first.done), /enough/)
      const last = await within('the round opens', entered)
      await within('the round ends', last.leave())
      assert.equal(await members(), 0)
    })

    it('leaves no key when a call is cancelled at any moment', async () => {
      for (let turns = 0; turns < 12; turns++) {
        const controller = new AbortController()
        const entered = at(0, 2).enter({ signal: controller.signal })
        for (let turn = 0; turn < turns; turn++) await setImmediate()
        controller.abort()
        await assert.rejects(entered, (error) => error === controller.signal.reason)
      }
      await until('no key is left', async () => (await members()) === 0)
    })

    it('rejects a member whose key an operator removes', async () => {
      const one = followed(at(0, 2).enter())
      one.done.catch(() => {})
      await until('it is waiting', async () => (await members()) === 1)
      await peers[1].state.delete(`/recipes/double-barriers/${name}/${keys()[0]}`)
      await assert.rejects(within('it is rejected', one.done), {
        code: 'ERR_QUORATE_FORCE_RELEASED',
      })
    })

    it("rejects a caller whose size differs from the round's, and leaves no key", async () => {
      const first = await entering(0, 2)
      await peers[1].state.sync()
      await assert.rejects(at(1, 3).enter(), {
        code: 'ERR_QUORATE_COUNT',
        data: { name, count: 3, actual: 2 },
      })
      assert.equal(await members(), 1)
      const last = await within('the round opens', at(2, 2).enter())
      await within('it is left', Promise.all([last.leave(), (await first.done).leave()]))
    })

    it('tolerates foreign data under its path', async () => {
      const path = `/recipes/double-barriers/${name}`
      await peers[0].state.set(path, bytes('{"id":5,"isOpen":true}'))
      const both = await within('they enter', Promise.all([at(0, 2).enter(), at(1, 2).enter()]))
      await within('they leave', Promise.all(both.map((one) => one.leave())))
      assert.throws(() => at(0, 0), { code: 'ERR_QUORATE_OPTION' })
      assert.throws(() => at(0, 101), { code: 'ERR_QUORATE_OPTION' })
    })
  })
})
