/** Schedules that spread over the peers, and move between them. */
import assert from 'node:assert/strict'
import type { Peer } from '@quorate/peer'
import { type Occurrence, scheduler, scheduleStatus } from '../../src/index.ts'
import { settled, startCluster } from '../support/calls.ts'
import type { PeerRun } from '../support/cluster.ts'
import { loggedCluster } from '../support/logged-cluster.ts'
import { onClock } from '../support/on-clock.ts'

describe('schedules on several peers', function () {
  this.timeout(60_000)

  it('spread when replicas start in turn and after a rolling deploy, and then stay', async () => {
    await using logged = await loggedCluster()
    const { cluster, peers } = logged
    const every = 10_000
    const names = Array.from({ length: 9 }, (_, i) => `job-${i}`)
    const runs = new Map(names.map((name) => [name, [] as (Occurrence & { peer: string })[]]))
    const start = async (peer: Peer) => {
      for (const [name, list] of runs) {
        const run = (occurrence: Occurrence) => list.push({ ...occurrence, peer: peer.name })
        scheduler(peer, name, { schedule: { every }, run })
      }
      await cluster.advance(3_000)
    }
    const expectSpreadOver = async (over: readonly Peer[]) => {
      await cluster.advance(70_000)
      const leaders = [...runs.values()].map((list) => list.at(-1)?.peer).sort()
      assert.deepEqual(leaders, over.flatMap(({ name }) => [name, name, name]).sort())
      for (const list of runs.values()) {
        assert.equal(new Set(list.slice(-6).map(({ peer }) => peer)).size, 1)
      }
    }
    for (const peer of peers) await start(peer)
    await expectSpreadOver(peers)
    for (const old of peers) {
      await start(await cluster.addPeer())
      await old.drain()
      await old.stop()
    }
    await expectSpreadOver(cluster.peers.slice(3))
    for (const list of runs.values()) {
      const times = list.map(({ at }) => +at)
      assert.deepEqual(
        times,
        times.map((_, i) => (times[0] ?? 0) + i * every),
      )
    }
  })

  it('spread if their names are nested or escaped', async () => {
    await using logged = await loggedCluster()
    const { cluster, peers } = logged
    const names = ['a', 'a/b', '//c']
    for (const peer of peers) {
      for (const name of names) scheduler(peer, name, { schedule: { every: 100 }, run() {} })
      await cluster.advance(200)
    }
    await cluster.advance(2_000)
    const leaders = names.map((name) => scheduleStatus(peers[0], name).history[0]?.peer)
    assert.deepEqual(leaders.sort(), ['peer-1', 'peer-2', 'peer-3'])
  })

  it('lose and double no occurrence that falls due in a handover, without catchUp', async () => {
    const [cluster] = await startCluster(3)
    const every = 20
    const runs = Array.from({ length: 3 }, () => [] as number[])
    const runners: PeerRun[] = []
    let handovers = 0
    const start = (run: PeerRun) =>
      runs.map((list, i) =>
        scheduler(
          onClock(run, () => cluster.world.now),
          `job-${i}`,
          {
            schedule: { every },
            run({ at }) {
              if (runners[i] !== run) handovers++
              runners[i] = run
              list.push(+at)
            },
          },
        ),
      )
    const processes = cluster.members.map(({ run }) => run ?? assert.fail())
    const jobs = processes.map(start)
    // The steps differ in length, so the handovers meet every phase of a run.
    for (let round = 0; round < 9; round++) {
      await cluster.run(600 + 2.3 * round)
      const i = round % 3
      await settled(cluster, Promise.all(jobs[i]?.map((job) => job.stop()) ?? []))
      jobs[i] = start(processes[i] ?? assert.fail())
    }
    assert(handovers > 15)
    for (const times of runs) {
      assert.deepEqual(
        times,
        times.map((_, i) => (times[0] ?? 0) + i * every),
      )
    }
  })
})
