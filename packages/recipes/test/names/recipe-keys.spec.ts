/** Any string names a recipe, and names that were valid before keep their keys. */
import assert from 'node:assert/strict'
import * as recipes from '@quorate/recipes'
import { settled, startCluster } from '../support/calls.ts'
import { overlaid, withState } from '../support/overridden-peer.ts'

const { pathOf, parse } = recipes.recipeKeys
const long = 'x'.repeat(5_000)
const odd = [
  'https://a.b/c',
  '/a',
  'a/',
  '.',
  '..',
  'a/../b',
  'a\n',
  '\ud800',
  '\udc00',
  '/%2F',
  '//',
]
const deep = 'a/'.repeat(40).slice(0, -1)

describe('the key of a recipe', function () {
  this.timeout(60_000)

  it('is unchanged for a name that is valid in a path', () => {
    const deepest = 'a/'.repeat(29).slice(0, -1)
    for (const name of [
      'a/b',
      '%2Fa',
      '注文/🍣',
      '...',
      'escaped/locks/a',
      deepest,
      'x'.repeat(2_011),
    ]) {
      assert.equal(pathOf('locks', name), `/recipes/locks/${name}`)
    }
    assert.equal(pathOf('queues', '/a%'), '/recipes/queues/%2Fa%25')
  })

  it('differs for different names, also if one looks like the key of another', () => {
    const names = new Set([...odd, deep, `${long}a`, `${long}b`, `${long}\ud800`, `${long}\ud801`])
    for (const name of [...names]) {
      const segment = pathOf('locks', name).split('/').at(-1) ?? ''
      for (const similar of [segment, `/${segment}`, `../escaped/locks/${segment}`])
        names.add(similar)
    }
    for (const kind of ['locks', 'queues', 'counters'] as const) {
      assert.equal(new Set([...names].map((name) => pathOf(kind, name))).size, names.size)
    }
  })

  it('is unchanged for a name that is escaped or hashed', () => {
    const hash = 'b9779bede86cd4636fcd3678115902ca5448fb064d454b021fc08504e3825e84'
    for (const [name, segment] of [
      ['../a%\n\ud83c', '%2E.%2Fa%25%0A%uD83C'],
      [`/${'x'.repeat(897)}`, `%2F${'x'.repeat(897)}`],
      [`/${'x'.repeat(898)}`, `%2F${'x'.repeat(99)}%%${hash}`],
    ])
      assert.equal(recipes.recipeKeys.pathOf('locks', name), `/recipes/escaped/locks/${segment}`)
  })

  it('gives the name back', () => {
    for (const name of [...odd, deep, 'a/b', '%2F', '%u1234/']) {
      const expected = { name, isTruncated: false }
      const contender = `${pathOf('locks', name)}/lock-${'1'.repeat(16)}`
      assert.deepEqual(parse(contender), { kind: 'locks', ...expected })
      assert.deepEqual(parse(`${pathOf('queues', name)}/items`), { kind: 'queues', ...expected })
      assert.deepEqual(parse(pathOf('counters', name)), { kind: 'counters', ...expected })
    }
    const start = { kind: 'locks', name: long.slice(0, 100), isTruncated: true }
    assert.deepEqual(parse(pathOf('locks', long)), start)
    for (const path of ['/a', '/recipes/locks', '/recipes/toString/a'])
      assert.equal(parse(path), undefined)
  })

  it('works in every recipe', async () => {
    const [cluster, peer] = await startCluster(1)
    const use = async (name: string) => {
      const held = await recipes.lock(peer, name).tryAcquire()
      assert.equal(await recipes.lock(peer, name).tryAcquire(), undefined)
      assert.equal(await recipes.readWriteLock(peer, name).read.tryAcquire(), undefined)
      await held.release()
      await recipes.readWriteLock(peer, name).write.acquire()
      await recipes.semaphore(peer, name, { permits: 1 }).acquire()
      await recipes.leaderElection(peer, name).campaign()
      assert.equal(await recipes.counter(peer, name).add(1n), 1n)
      assert.equal(await recipes.barrier(peer, name).isOpen(), false)
      await recipes.barrier(peer, name).open()
      await recipes.doubleBarrier(peer, name, { count: 1 }).enter()
      const queue = recipes.queue(peer, name, { capacity: 1 })
      assert.ok(await queue.tryPut(new Uint8Array(1)))
      await queue.take()
      await recipes.services(peer, name).announce(null)
      assert.equal((await recipes.services(peer, name).list()).length, 1)
      const ran = Promise.withResolvers()
      await using _ = recipes.scheduler(peer, name, { schedule: new Date(), run: ran.resolve })
      await ran.promise
    }
    await settled(cluster, Promise.all([...odd, deep, long, '\ud800'.repeat(800)].map(use)))
  })

  it('exists for a name of 10 million characters, and every recipe refuses a longer one at once', async () => {
    const [, peer] = await startCluster(1)
    const longest = '/'.repeat(10_000_000)
    assert.match(pathOf('queues', longest), /^\/recipes\/escaped\/queues\/(%2F){100}%%[\da-f]{64}$/)
    const calls = {
      ...{ lock: [], readWriteLock: [], leaderElection: [], barrier: [], counter: [] },
      ...{ queue: [], services: [], semaphore: [{ permits: 1 }], doubleBarrier: [{ count: 1 }] },
      rateLimiter: [{ limit: 1, intervalMs: 1_000 }],
      shards: [{ count: 1 }],
      scheduler: [{ schedule: '@daily', run() {} }],
    }
    for (const [recipe, rest] of Object.entries(calls)) {
      const message = /^name.length must be at most 10000000 .*got 20000000$/
      assert.throws(
        () => Reflect.get(recipes, recipe)(peer, longest + longest, ...rest),
        { message },
        recipe,
      )
    }
  })

  it('is not made for more names than any transaction can lock', async () => {
    const [cluster, peer] = await startCluster(1)
    const names = (distinct) => Array.from({ length: 100_000 }, (_, i) => `name-${i % distinct}`)
    const refusal = {
      code: 'ERR_QUORATE_OPTION',
      message: /^names.length must be at most .* 512 .*got 100000$/,
    }
    assert.throws(() => recipes.lock(peer, names(100_000)), refusal)
    recipes.lock(peer, names(512))
    assert.ok((await settled(cluster, recipes.lock(peer, names(3)).acquire())).isHeld)
  })

  it('of a lock excludes a long name across a change of the limit', async () => {
    const [cluster, peer] = await startCluster(1)
    const name = 'x'.repeat(1_500)
    const held = await settled(cluster, recipes.lock(peer, name).acquire())
    // This peer accepts the long path, as it would with a higher limit.
    const asked: string[] = []
    const raised = withState(peer, ({ local }) => ({
      local: overlaid(local, {
        get: (path: string) => (path.includes(name) ? undefined : local.get(path)),
      }),
      transaction: () => ({
        create: (path: string) => asked.push(path),
        commit: () => Promise.reject(new Error('asked')),
      }),
    }))
    await assert.rejects(settled(cluster, recipes.lock(raised, name).acquire()), /asked/)
    const [entry] = await settled(cluster, recipes.lock(peer, name).queue())
    assert.deepEqual(asked, [entry?.path.slice(0, -16), `/recipes/locks/${name}/lock-`])
    assert.ok(held.isHeld)
  })
})
