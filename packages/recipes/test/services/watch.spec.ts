import assert from 'node:assert/strict'
import { services } from '@quorate/recipes'
import { settled, startCluster } from '../support/calls.ts'
import { overlaid, withState } from '../support/overridden-peer.ts'

/** A service whose watch counts the keys that it reads, and how often it lists them. */
async function watched() {
  const [cluster, peer] = await startCluster(1)
  const counts = { get: 0, children: 0 }
  const counting = withState(peer, ({ local }) => {
    const counted =
      (call) =>
      (...words) => {
        counts[call]++
        return local[call](...words)
      }
    return { local: overlaid(local, { get: counted('get'), children: counted('children') }) }
  })
  const watch = services(counting, 'api').watch()
  const next = async () => (await settled(cluster, watch.next())).value
  const announce = (data) => services(peer, 'api').announce(data)
  assert.deepEqual(await next(), [])
  return { done: (work) => settled(cluster, work), peer, counts, next, announce }
}

describe("a service's watch", function () {
  this.timeout(60_000)

  for (const count of [30, 300]) {
    it(`reads each of ${count} instances once, and lists them once for a burst`, async () => {
      const { done, counts, next, announce } = await watched()
      await done(Promise.all(Array.from({ length: count }, (_, i) => announce(i))))
      assert.equal((await next()).length, count)
      const last = await done(announce('last'))
      assert.equal((await next()).at(-1).data, 'last')
      await done(last.withdraw())
      assert.equal((await next()).length, count)
      assert.deepEqual(counts, { get: count + 1, children: 4 })
    })
  }

  it('shows a key that other code has overwritten or made again, also behind other changes', async () => {
    const { done, peer, next, announce } = await watched()
    const path = '/recipes/services/api/instance-0'
    const write = (data) =>
      done(peer.state.json.set(path, { attempt: '', peer: { id: 'i', name: 'n' }, data }))
    const nextOf = async (data) => {
      while ((await next())[0].data !== data);
    }
    await write('first')
    await nextOf('first')
    await done(announce(1))
    await write('overwritten')
    await nextOf('overwritten')
    await done(announce(2))
    await done(peer.state.delete(path))
    await write('made again')
    await nextOf('made again')
  })

  it('yields lists that the reader may change', async () => {
    const { done, next, announce } = await watched()
    await done(announce('first'))
    const [first] = await next()
    first.data = first.peer.name = 'changed'
    await done(announce('second'))
    assert.doesNotMatch(JSON.stringify(await next()), /changed/)
  })
})
