/** Services of `@quorate/recipes` on real peers: both views, sessions that end, health, picking. */
import assert from 'node:assert/strict'
import { once } from 'node:events'
import { mock } from 'node:test'
import { setTimeout as delay } from 'node:timers/promises'
import { type HealthOptions, type Instance, type ServicesOptions, services } from '@quorate/recipes'
import { onEachThread } from '@quorate/test-support/each-thread'
import { overlaid } from '@quorate/test-support/overridden-peer'
import { bootstrapPeers, createPeer, stopAll, uniqueCluster } from '@quorate/test-support/peers'
import { until, within } from '@quorate/test-support/until'
import type { Peer } from 'quorate'

type Three = readonly [Peer, Peer, Peer]

describe('services', function () {
  this.timeout(30_000)
  const cluster = uniqueCluster('services')
  let peers: Three
  let name = ''
  let count = 0

  before(async () => {
    peers = (await bootstrapPeers(3, { cluster, metadata: { role: 'tester' } })) as unknown as Three
  })

  after(async () => await stopAll(peers))

  beforeEach(() => {
    name = `service-${++count}`
  })

  const reported = (instances: readonly Instance[]) =>
    instances.map(({ peer, data }) => `${peer.name} ${JSON.stringify(data)}`).sort()

  for (const view of ['consistent', 'available'] as const) {
    describe(`in the ${view} view`, () => {
      const options: ServicesOptions = { view }
      const at = (peer: Peer) => services(peer, name, options)
      const seenBy = async (peer: Peer, ...expected: string[]) =>
        await until(
          `${peer.name} lists ${expected}`,
          async () => reported(await at(peer).list()).join() === expected.join(),
        )

      it('are listed at all peers while they are announced, several of one peer too', async () => {
        const [a, b, c] = peers
        const first = await at(a).announce({ port: 1 })
        const second = await at(a).announce({ port: 2 })
        await using third = await at(b).announce('here')
        assert.deepEqual(reported(await at(b).list({})).includes('p2 "here"'), true)
        await seenBy(c, 'p1 {"port":1}', 'p1 {"port":2}', 'p2 "here"')
        assert.deepEqual([first.isListed, second.isListed, third.isListed], [true, true, true])
        await first.withdraw()
        assert.equal((first.signal.reason as { code: string }).code, 'ERR_QUORATE_RELEASED')
        assert.deepEqual([first.isListed, first.signal.aborted], [false, true])
        await seenBy(c, 'p1 {"port":2}', 'p2 "here"')
        await second[Symbol.asyncDispose]()
        await seenBy(c, 'p2 "here"')
      })

      it("are unlisted when their peer stops, and the announcement's signal aborts", async () => {
        const leaving = await createPeer({ cluster, name: 'leaving' })
        await within('it is ready', leaving.ready())
        const announcement = await at(leaving).announce(1)
        await seenBy(peers[0], 'leaving 1')
        await leaving.stop()
        await until('its signal aborts', () => announcement.signal.aborted)
        const { code } = announcement.signal.reason as { code: string }
        assert.equal(code, 'ERR_QUORATE_STOPPED')
        await seenBy(peers[0])
        await assert.rejects(at(leaving).announce(2), { code: 'ERR_QUORATE_STOPPED' })
        await announcement.withdraw()
      })

      it('are watched: first the current list, then each change, until the signal aborts', async () => {
        await using _ = await at(peers[0]).announce(1)
        const controller = new AbortController()
        const lists: string[] = []
        const watching = (async () => {
          for await (const instances of at(peers[1]).watch({ signal: controller.signal })) {
            lists.push(reported(instances).join())
          }
        })()
        await until('the first', () => lists.at(-1) === 'p1 1')
        const other = await at(peers[2]).announce(2)
        await until('another', () => lists.at(-1) === 'p1 1,p3 2')
        // These wake the watch without changing the list: an unrelated key, and other metadata.
        await peers[1].state.create(`/recipes/services/${name}/other`, new Uint8Array())
        await peers[1].members.setMetadata({ role: name })
        await other.withdraw()
        await until('it is gone', () => lists.at(-1) === 'p1 1')
        assert.ok(lists.every((list, i) => list !== lists[i - 1]))
        controller.abort(new Error('enough'))
        await assert.rejects(within('it ends', watching), /enough/)
      })

      it('a watch ends when its peer stops', async () => {
        const leaving = await createPeer({ cluster, name: 'leaving' })
        await within('it is ready', leaving.ready())
        const watch = at(leaving).watch()
        await watch.next()
        const rest = (async () => {
          for await (const instances of watch) assert.deepEqual(instances, [])
        })()
        await leaving.stop()
        await within('it ends', rest)
      })

      it('closing a watch ends its pending next()', async () => {
        const watch = at(peers[0]).watch()
        assert.deepEqual(await watch.next(), { done: false, value: [] })
        const waiting = watch.next()
        const done = { done: true, value: undefined }
        assert.deepEqual(await within('it returns', watch.return()), done)
        assert.deepEqual(await within('it ends', waiting), done)
      })

      it('are picked round-robin from this replica', async () => {
        const own = at(peers[0])
        assert.equal(own.pick(), undefined)
        assert.equal(own.pick('random'), undefined)
        const all = await Promise.all(peers.map((peer, i) => at(peer).announce(i)))
        await seenBy(peers[0], 'p1 0', 'p2 1', 'p3 2')
        const picked = Array.from({ length: 6 }, () => own.pick()?.data)
        assert.deepEqual(new Set(picked.slice(0, 3)), new Set([0, 1, 2]))
        assert.deepEqual(picked.slice(3), picked.slice(0, 3))
        // The next instance stays next when another one is removed.
        const next = picked[1] as number
        await all[picked[0] as number]?.withdraw()
        await until('it is gone', async () => (await own.list()).length === 2)
        const one = services(peers[0], name, options)
        assert.deepEqual([own.pick()?.data, one.pick('random')?.data !== picked[0]], [next, true])
        await Promise.all(all.map((announcement) => announcement.withdraw()))
      })

      it('random picks all of them', async () => {
        const all = await Promise.all(peers.map((peer, i) => at(peer).announce(i)))
        await seenBy(peers[1], 'p1 0', 'p2 1', 'p3 2')
        const picked = new Set(Array.from({ length: 500 }, () => at(peers[1]).pick('random')?.data))
        assert.deepEqual(picked, new Set([0, 1, 2]))
        await Promise.all(all.map((announcement) => announcement.withdraw()))
      })

      it('the nearest is picked: this peer first, then the lowest round-trip time', async () => {
        const all = await Promise.all(peers.map((peer, i) => at(peer).announce(i)))
        await seenBy(peers[0], 'p1 0', 'p2 1', 'p3 2')
        const tripMs = (to: Peer) => peers[0].members.roundTripMs(to.id)
        await until('the others are measured', () =>
          peers.slice(1).every((peer) => (tripMs(peer) ?? -1) >= 0),
        )
        const picks = (from: Peer, count: number) => {
          const one = services(from, name, options)
          return new Set(Array.from({ length: count }, () => one.pick('nearest')?.data))
        }
        assert.deepEqual(picks(peers[0], 5), new Set([0]))
        await all[0]?.withdraw()
        await until('it is gone', async () => (await at(peers[0]).list()).length === 2)
        const far = (farMs: Record<string, number>) => {
          const members = overlaid(peers[0].members, { roundTripMs: (id: string) => farMs[id] })
          return overlaid(peers[0], { members })
        }
        const [, second, third] = peers
        assert.deepEqual(picks(far({ [second.id]: 7, [third.id]: 3 }), 5), new Set([2]))
        assert.deepEqual(picks(far({ [second.id]: 7 }), 5), new Set([1]))
        assert.deepEqual(picks(far({}), 5), new Set([1, 2]), 'in turn')
        await Promise.all(all.map((announcement) => announcement.withdraw()))
      })

      it('an unhealthy instance is not listed, however its check fails', async () => {
        let answer: HealthOptions['check'] = () => false
        const check = (signal: AbortSignal) => answer(signal)
        const health = { check, intervalMs: 5, timeoutMs: 50 }
        const announcing = at(peers[0]).announce(1, { health })
        assert.deepEqual(await at(peers[0]).list(), [])
        answer = () => true
        await using announcement = await within('it is healthy', announcing)
        const failures: (typeof answer)[] = [
          () => false,
          () => Promise.reject(new Error('broken')),
          () => {
            throw new Error('broken')
          },
          (signal) => once(signal, 'abort').then(() => true),
        ]
        for (const failure of failures) {
          await seenBy(peers[1], 'p1 1')
          answer = failure
          await until('it is withdrawn', () => !announcement.isListed)
          await seenBy(peers[1])
          answer = async () => true
          await until('it is back', () => announcement.isListed)
          assert.equal(announcement.signal.aborted, false)
        }
      })

      it('a faulty check causes one warning, which says why', async () => {
        const bugs: [RegExp, (signal: AbortSignal) => unknown][] = [
          [/TypeError: broken/, () => Promise.reject(new TypeError('broken'))],
          [/must be true or false, got undefined/, () => {}],
          [/within 20 ms/, (signal) => once(signal, 'abort')],
        ]
        const warnings: Error[] = []
        const warn = mock.method(peers[0].jobs.logger, 'warn', ({ err }, text) =>
          warnings.push(new Error(`${text}: ${err}`, { cause: err })),
        )
        for (const [words, bug] of bugs) {
          let runs = 0
          const check = (signal: AbortSignal) => (++runs < 4 ? bug(signal) : true)
          const health = { check, intervalMs: 1, timeoutMs: 20 } as HealthOptions
          const announcing = at(peers[0]).announce(1, { health })
          await until('the warning is emitted', () => warnings.length > 0)
          await using _ = await within('it is healthy', announcing)
          const [warning, ...others] = warnings.splice(0)
          assert.match(String(warning), words)
          assert.match(String(warning), new RegExp(name))
          assert.match(String(warning?.cause), words)
          assert.deepEqual(others, [])
        }
        warn.mock.restore()
      })

      it('no check starts while an earlier one ignores its signal and keeps running', async () => {
        let runs = 0
        let open = 0
        let mostOpen = 0
        const check = async () => {
          if (++runs > 5) return true
          mostOpen = Math.max(mostOpen, ++open)
          await delay(20)
          open--
          return true
        }
        const health = { check, intervalMs: 1, timeoutMs: 1 }
        await using _ = await within('it is healthy', at(peers[0]).announce(1, { health }))
        assert.deepEqual([open, mostOpen], [0, 1])
      })

      it("a check's signal aborts on timeout, and when its result is no longer needed", async () => {
        const reported: string[] = []
        let isStuck = false
        let runs = 0
        const check = async (signal: AbortSignal) => {
          if (++runs === 1) return true
          isStuck = true
          signal.addEventListener('abort', () => reported.push('abort'), { once: true })
          return await new Promise<boolean>(() => {})
        }
        const health = { check, intervalMs: 1, timeoutMs: 60_000 }
        const announcement = await at(peers[0]).announce(1, { health })
        await until('a check is running', () => isStuck)
        assert.deepEqual([reported, runs], [[], 2], 'one check at a time')
        await within('it is withdrawn', announcement.withdraw())
        assert.deepEqual(reported, ['abort'])
        await seenBy(peers[0])
      })

      it('a cancelled announcement is not listed', async () => {
        const controller = new AbortController()
        const health = { check: () => false, intervalMs: 5 }
        const { signal } = controller
        const announcing = at(peers[0]).announce(1, { health, signal })
        controller.abort(new Error('enough'))
        await assert.rejects(within('it is cancelled', announcing), /enough/)
        await assert.rejects(at(peers[0]).announce(1, { signal }), /enough/)
        await until('none is left', async () => (await at(peers[0]).list()).length === 0)
      })

      it('invalid arguments are rejected with the rule', async () => {
        const isOption = { code: 'ERR_QUORATE_OPTION' }
        const own = at(peers[0])
        await assert.rejects(own.announce(5n as unknown as number), isOption)
        await assert.rejects(own.announce(undefined as unknown as number), isOption)
        const check = () => true
        const wrong = [
          {},
          { check, intervalMs: 0 },
          { check, timeoutMs: 1.5 },
          { check, interval: 5 },
          null,
          check,
        ]
        for (const health of wrong) {
          await assert.rejects(own.announce(1, { health } as object), isOption)
        }
        assert.throws(() => own.pick('farthest' as 'random'), isOption)
        assert.throws(() => services(peers[0], ''), isOption)
        for (const options of [{ view: 'both' }, { veiw: view }, null]) {
          assert.throws(() => services(peers[0], name, options as object), isOption)
        }
        assert.deepEqual(await own.list(), [])
      })
    })
  }

  it('an instance announced in one view is not listed in the other', async () => {
    await using _ = await services(peers[0], name).announce(1)
    assert.deepEqual(await services(peers[0], name, { view: 'available' }).list(), [])
  })

  it('an announcement ends for good if an operator removes its key', async () => {
    const announcement = await services(peers[0], name).announce(1)
    const [instance] = await services(peers[1], name).list()
    await peers[1].state.delete(instance?.id ?? '')
    await until('its signal aborts', () => announcement.signal.aborted)
    const { code } = announcement.signal.reason as { code: string }
    assert.equal(code, 'ERR_QUORATE_FORCE_RELEASED')
    await announcement.withdraw()
    assert.deepEqual(await services(peers[0], name).list(), [])
  })

  it("a foreign key under the service's path is ignored", async () => {
    const { state } = peers[0]
    for (const text of ['no json', '5', '{"attempt":"a","peer":{"id":5},"data":1}']) {
      const value = new TextEncoder().encode(text)
      await state.create(`/recipes/services/${name}/instance-`, value, { sequential: true })
    }
    await using _ = await services(peers[0], name).announce({ port: 1 })
    assert.deepEqual(reported(await services(peers[1], name).list()), ['p1 {"port":1}'])
  })

  it("an instance in the available view and the application's metadata do not affect each other", async () => {
    const own = services(peers[0], name, { view: 'available' })
    const announcement = await own.announce(1)
    assert.equal(peers[0].members.get(peers[0].id)?.metadata.role, 'tester')
    const seen: number[] = []
    const observe = () => seen.push(services(peers[1], name, { view: 'available' }).pick() ? 1 : 0)
    await until('it is seen', () => observe() > 0 && seen.at(-1) === 1)
    peers[1].on('member:update', observe)
    await peers[0].members.setMetadata({ role: 'other' })
    const roleAt = (peer: Peer) => peer.members.get(peers[0].id)?.metadata.role
    await until('the others know', () => roleAt(peers[1]) === 'other')
    peers[1].off('member:update', observe)
    assert.deepEqual(seen.slice(seen.indexOf(1)).includes(0), false, 'it was there all the time')
    await announcement.withdraw()
    assert.deepEqual(peers[0].members.get(peers[0].id)?.metadata, { role: 'other' })
  })

  it('an instance in the available view leaves less space for other metadata', async () => {
    const { members } = peers[0]
    const own = services(peers[0], name, { view: 'available' })
    const announcement = await own.announce(1)
    const metadata = { note: 'x'.repeat(480) }
    await assert.rejects(members.setMetadata(metadata), { code: 'ERR_QUORATE_OPTION' })
    assert.equal((await own.list()).length, 1)
    await announcement.withdraw()
    await members.setMetadata(metadata)
    await members.setMetadata({})
  })

  for (const view of ['consistent', 'available'] as const) {
    it(`the announcement of an unhealthy instance ends with its peer (${view})`, async () => {
      const leaving = await createPeer({ cluster, name: 'leaving' })
      await within('it is ready', leaving.ready())
      let isHealthy = true
      let checks = 0
      const check = () => {
        checks++
        return isHealthy
      }
      const health = { check, intervalMs: 5 }
      const announcement = await services(leaving, name, { view }).announce(1, { health })
      const never = services(leaving, name, { view }).announce(2, {
        health: { check: () => false, intervalMs: 5 },
      })
      isHealthy = false
      await until('it is out of the list', () => !announcement.isListed)
      await Promise.all([leaving.stop(), assert.rejects(never, { code: 'ERR_QUORATE_STOPPED' })])
      await until('its signal aborts', () => announcement.signal.aborted)
      assert.equal(announcement.signal.reason.code, 'ERR_QUORATE_STOPPED')
      const { promise, resolve } = Promise.withResolvers<void>()
      const before = checks
      setTimeout(resolve, 50)
      await promise
      assert.ok(checks <= before + 1, 'the checks have stopped')
    })
  }

  it('a recovered instance in the available view is listed once the metadata has space for it', async () => {
    const [peer] = peers
    const reported = peer.members.get(peer.id)?.metadata ?? {}
    let isHealthy = true
    let healthyChecks = 0
    const check = () => {
      if (isHealthy) healthyChecks++
      return isHealthy
    }
    const own = services(peer, name, { view: 'available' })
    const health = { check, intervalMs: 5 }
    await using announcement = await own.announce('x'.repeat(200), { health })
    isHealthy = false
    await until('it is not listed', () => own.pick() === undefined)
    await peer.members.setMetadata({ note: 'y'.repeat(400) })
    healthyChecks = 0
    isHealthy = true
    await until('it is healthy again', () => healthyChecks > 0)
    assert.deepEqual([announcement.isListed, announcement.signal.reason], [false, undefined])
    await peer.members.setMetadata(reported)
    await until('it is listed again', () => own.pick() !== undefined)
  })

  it('an oversized instance in the available view is refused, and nothing changes', async () => {
    const own = services(peers[0], name, { view: 'available' })
    await assert.rejects(own.announce('x'.repeat(600)), { code: 'ERR_QUORATE_OPTION' })
    assert.deepEqual(await own.list(), [])
  })
})

onEachThread('several announcements of one peer in the available view', (worker) => {
  it('are all listed when announced concurrently, and all removed when withdrawn concurrently', async () => {
    const cluster = uniqueCluster('at-once')
    await using peer = await createPeer({ cluster, bootstrap: { expect: 1 }, worker })
    await within('it is ready', peer.ready())
    const api = services(peer, 'api', { view: 'available' })
    const listed = async () => (await api.list()).map(({ data }) => data).sort()
    const own = peer.members.setMetadata({ role: 'tester' })
    const all = await Promise.all([...['a', 'b', 'c'].map((data) => api.announce(data)), own])
    await until('all are listed', async () => (await listed()).join() === 'a,b,c')
    assert.equal(peer.members.get(peer.id)?.metadata.role, 'tester')
    await Promise.all(all.map(async (one) => await one?.withdraw()))
    assert.deepEqual(await listed(), [])
    assert.deepEqual(peer.members.get(peer.id)?.metadata, { role: 'tester' })
  })
})
