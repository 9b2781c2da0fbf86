/** A release counts before it commits. The disks are slow, so that a wait for a commit shows. */
import assert from 'node:assert/strict'
import { once } from 'node:events'
import type { Peer } from '@quorate/peer'
import {
  barrier,
  doubleBarrier,
  leaderElection,
  lock,
  readWriteLock,
  semaphore,
  services,
  shards,
} from '@quorate/recipes'
import { MessageRules } from '@quorate/simulator'
import { settled } from '../support/calls.ts'
import { SimulatedCluster } from '../support/cluster.ts'

const syncMs = 30

describe('an early release', function () {
  this.timeout(60_000)
  let cluster: SimulatedCluster
  let peers: Peer[]
  let leader: Peer
  let first: Peer
  let second: Peer
  const done = <T>(promise: Promise<T>) => settled(cluster, promise)
  const keysAt = ({ state }: Peer, folder: string) => state.local.children(folder).names.length

  async function msOf(promise: Promise<unknown>): Promise<number> {
    const from = cluster.world.now
    await done(promise)
    return cluster.world.now - from
  }

  async function start(size: number, voters = size): Promise<void> {
    cluster = new SimulatedCluster(7, size, voters)
    peers = cluster.members.map((member) => member.start().peer)
    await cluster.until('it is ready', () => peers.every(({ state }) => state.session.isHeld))
    await cluster.run(500)
    leader = peers.find(({ isLeader }) => isLeader)
    ;[first, second] = peers.filter((peer) => peer !== leader)
    cluster.syncMs = syncMs
  }

  afterEach(() => assert.deepEqual(cluster.fatal, []))

  /** Returns the holders at `first`, and a waiter at `second` that all peers know of. */
  async function contend(of, holders = 1, ofWaiter = of) {
    const held = await done(Promise.all(Array.from({ length: holders }, () => of(first).acquire())))
    const waiting = ofWaiter(second).acquire()
    await cluster.run(5 * syncMs)
    return { held, waiting }
  }

  const plain = (peer) => lock(peer, 'a')
  const side = (mode) => (peer) => readWriteLock(peer, 'a')[mode]

  describe('among three voters', () => {
    beforeEach(() => start(3))

    for (const [what, of, holders, ofWaiter] of [
      ['a lock', plain],
      ['a lock with an escaped name', (peer) => lock(peer, '..')],
      ['a lock of several names', (peer) => lock(peer, ['a', 'b'])],
      ['a reader after a writer', side('write'), 1, side('read')],
      ['a writer after a reader', side('read'), 1, side('write')],
      ['a small semaphore', (peer) => semaphore(peer, 'a', { permits: 2 }), 2],
      ['a large semaphore', (peer) => semaphore(peer, 'a', { permits: 12 }), 12],
    ]) {
      it(`hands over ${what} without a sync, and with a higher token`, async () => {
        const { held, waiting } = await contend(of, holders, ofWaiter)
        // Another waiter's ticket is on its way, and does not delay the release.
        let isThirdGranted = false
        void (ofWaiter ?? of)(leader)
          .acquire()
          .then(() => (isThirdGranted = true))
        await cluster.run(1)
        assert.ok((await msOf(Promise.all([held[0].release(), waiting]))) < 10)
        assert.ok((await waiting).fencingToken > held[0].fencingToken)
        await cluster.run(5 * syncMs)
        assert.equal(isThirdGranted, what === 'a reader after a writer')
      })
    }

    it('lets a writer in only once every reader has released', async () => {
      const { held, waiting } = await contend(side('read'), 2, side('write'))
      await done(held[1].release())
      await cluster.run(5)
      assert.equal(await Promise.race([waiting, 'waits']), 'waits')
      assert.ok((await msOf(Promise.all([held[0].release(), waiting]))) < 10)
    })

    it("grants only after the sync of the holder's own ticket", async () => {
      for (const peer of peers) {
        await done(plain(peer).run(() => {}))
        assert.ok((await msOf(plain(peer).run(() => {}))) >= syncMs)
      }
    })

    it('shows the next holder the writes that the former one did not await', async () => {
      const { held, waiting } = await contend(plain)
      const seen = waiting.then(() => second.state.text.local.get('/stock')?.value)
      void first.state.text.set('/stock', '7')
      void held[0].release()
      assert.equal(await done(seen), '7')
    })

    it('leaves no holder for tryRun or queue() at any peer, while reads still show the key', async () => {
      for (const holder of peers) {
        await done(plain(holder).run(() => {}))
        const [key] = holder.state.local.children('/recipes/locks/a').names
        const looks = peers.map((peer) => plain(peer).queue())
        const read = second.state.get(`/recipes/locks/a/${key}`)
        assert.ok((await msOf(Promise.all([...looks, read]))) < 10)
        assert.deepEqual(await Promise.all(looks), [[], [], []])
        assert.notEqual(await read, undefined)
        assert.equal(await done(plain(second).tryRun(() => 'free')), 'free')
        await cluster.run(5 * syncMs)
      }
    })

    it('does not apply to forceRelease', async () => {
      const { waiting } = await contend(plain)
      void plain(first).forceRelease()
      assert.ok((await msOf(waiting)) >= syncMs)
    })

    /** Each begins to hold something, and returns the call that ends it. */
    const otherRecipes = {
      services: async () => {
        const announcement = await services(first, 'a').announce({})
        return () => announcement.withdraw()
      },
      barriers: async () => {
        await barrier(first, 'a').open()
        return () => barrier(first, 'a').close()
      },
      'double-barriers': async () => {
        const entered = await doubleBarrier(first, 'a', { count: 1 }).enter()
        return () => entered.leave()
      },
      shards: async () => {
        const [owned, stop] = [Promise.withResolvers(), new AbortController()]
        const own = ({ signal }) => {
          owned.resolve()
          return once(signal, 'abort')
        }
        const running = shards(first, 'a', { count: 1 }).run(own, { signal: stop.signal })
        await owned.promise
        return () => {
          stop.abort()
          return running.catch(() => {})
        }
      },
    }
    for (const [kind, begin] of Object.entries(otherRecipes)) {
      it(`does not apply to ${kind}, which await their commit and do not delay its sync`, async () => {
        const end = await done(begin())
        await cluster.run(10 * syncMs)
        const ms = await msOf(end())
        assert.ok(ms >= syncMs && ms % syncMs < 8, `${ms} ms`)
        const { entries } = await done(first.state.entries('/recipes', { recursive: true }))
        assert.deepEqual(
          entries.filter(({ owner }) => owner !== undefined),
          [],
        )
        for (const { state } of peers) assert.equal(state.releases.paths.size, 0)
      })
    }

    it('costs as much time and as many frames a holder at ten times the work, and leaves no note', async () => {
      cluster.syncMs = 2
      const costs = []
      for (const holders of [60, 600]) {
        let [frames, mostNotes] = [0, 0]
        cluster.interfere = (frame, _from, to) => {
          frames++
          mostNotes = Math.max(mostNotes, ...peers.map(({ state }) => state.releases.paths.size))
          to.deliver(frame)
        }
        const runs = Array.from({ length: holders }, (_, i) => plain(peers[i % 3]).run(() => {}))
        const ms = await msOf(Promise.all(runs))
        await cluster.run(5 * syncMs)
        for (const { state } of peers) assert.equal(state.releases.paths.size, 0)
        assert.ok(mostNotes > 0 && mostNotes < 64, `${mostNotes} notes`)
        costs.push({ ms: ms / holders, frames: frames / holders })
      }
      const [few, many] = costs
      assert.ok(many.ms < 1.3 * few.ms && many.frames < 1.3 * few.frames, JSON.stringify(costs))
    })

    describe('behind 20 contenders', () => {
      const keys = (peer) => keysAt(peer, '/recipes/locks/a')
      let stop: AbortController
      beforeEach(async () => {
        cluster.syncMs = 2
        stop = new AbortController()
        await done(plain(first).acquire())
        for (let i = 0; i < 19; i++)
          plain(first)
            .acquire({ signal: stop.signal })
            .catch(() => {})
        await cluster.run(50)
      })

      async function msUntilQueued(of, peer = second) {
        const [from, before] = [cluster.world.now, keys(peer)]
        of(peer)
          .acquire()
          .catch(() => {})
        await cluster.run(0)
        await cluster.until('it has its ticket', () => keys(peer) > before)
        return cluster.world.now - from
      }

      it("lets a ticket wait for another entry's sync, but not a reader's", async () => {
        const ms = await msUntilQueued(plain)
        assert.ok(ms > 10 && ms < 20, `${ms} ms`)
        await cluster.run(50)
        assert.ok((await msUntilQueued(side('read'))) < 8)
      })

      it('syncs that ticket at once when the queue gets short', async () => {
        const from = cluster.world.now
        void plain(second).acquire()
        await cluster.run(1)
        stop.abort()
        await cluster.run(0)
        await cluster.until('only it waits', () => keys(second) === 2)
        assert.ok(cluster.world.now - from < 10, `${cluster.world.now - from} ms`)
      })

      it('takes under four frames a holder, and delays no read', async () => {
        let [holders, frames, isOver] = [0, 0, false]
        const contend = async (peer) => {
          for (; !isOver; holders++) await (await lock(peer, 'b').acquire()).release()
        }
        const loops = Array.from({ length: 60 }, (_, i) => contend(i % 2 ? first : second))
        await cluster.run(50)
        cluster.interfere = (frame, _from, to) => {
          frames++
          to.deliver(frame)
        }
        holders = 0
        await cluster.run(300)
        assert.ok(holders > 100 && frames < 4 * holders, `${frames} frames for ${holders}`)
        for (let i = 0; i < 60; i++) {
          const ms = await msOf(peers[i % 3].state.sync())
          assert.ok(ms < 5, `${ms} ms`)
        }
        isOver = true
        await done(Promise.all(loops))
      })
    })

    for (const end of ['drain', 'stop']) {
      it(`is not among the jobs that ${end}() interrupts`, async () => {
        const isRunning = Promise.withResolvers()
        const running = lock(first, 'b').run(({ signal }) => {
          isRunning.resolve()
          return once(signal, 'abort')
        })
        running.catch(() => {})
        await done(isRunning.promise)
        await done(plain(first).run(() => {}))
        const drained = first.drain({ timeoutMs: end === 'drain' ? 0 : 60_000 })
        if (end === 'stop') void first.stop()
        else await once(first.jobs.drainDeadline, 'abort')
        assert.deepEqual(await done(drained), { interrupted: ['lock "b"'], unfinished: [] })
      })
    }

    it("never shows the former holder to the observers at an election's winner", async () => {
      const election = (peer) => leaderElection(peer, 'a')
      const former = await done(election(first).campaign())
      const winning = election(second).campaign()
      await cluster.run(5 * syncMs)
      const earlier = election(second).observe()
      assert.equal((await done(earlier.next())).value.peer.id, first.id)
      const changed = earlier.next()
      void former.resign()
      const later = winning.then(() => election(second).observe().next())
      assert.ok((await msOf(Promise.all([changed, later]))) < 10)
      for (const { value } of await Promise.all([changed, later]))
        assert.equal(value.peer.id, second.id)
    })

    for (const end of ['drain', 'stop']) {
      it(`makes ${end}() wait for the commit`, async () => {
        await done(plain(first).run(() => {}))
        assert.equal(keysAt(first, '/recipes/locks/a'), 1)
        await done(first[end]())
        assert.equal(keysAt(first, '/recipes/locks/a'), 0)
      })
    }

    for (const role of ['leader', 'follower']) {
      it(`frees the lock of a ${role} that exits directly afterwards`, async () => {
        const holder = role === 'leader' ? leader : first
        const member = cluster.members[peers.indexOf(holder)]
        const held = await done(plain(holder).acquire())
        const waiting = plain(second).acquire()
        await cluster.run(5 * syncMs)
        await done(held.release())
        cluster.isolate(member)
        member.crash()
        assert.ok((await msOf(waiting)) < 10)
        assert.equal((await settled(cluster, plain(second).queue(), 2_000)).length, 1)
      })
    }
  })

  it('shows no released holder at a peer that gets the release late, and a busy try writes nothing', async () => {
    await start(5, 3)
    const learner = peers[4]
    const rules = new MessageRules()
    cluster.interfere = rules.interfere
    for (const look of [(one) => one.queue(), (one) => one.tryRun(() => [])]) {
      const held = await done(plain(first).acquire())
      await cluster.run(5 * syncMs)
      const { revision } = leader.state.cursor
      assert.equal(await done(plain(learner).tryRun(() => 'free')), undefined)
      assert.equal(leader.state.cursor.revision, revision)
      const late = rules.hold({ to: learner, when: 'append' })
      await done(held.release())
      const looking = look(plain(learner))
      await cluster.run(8)
      late.release()
      assert.deepEqual(await done(looking), [])
    }
  })

  it('waits for the commit of a sole voter, and does not delay it', async () => {
    await start(1)
    const held = await done(plain(leader).acquire())
    const ms = await msOf(held.release())
    assert.ok(ms >= syncMs && ms < syncMs + 2, `${ms} ms`)
  })
})
