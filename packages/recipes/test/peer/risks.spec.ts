/** The risks that take minutes, with complete peers on simulated time. */
import assert from 'node:assert/strict'
import { economyTiming } from '@quorate/kernel'
import { internalsOf, silentLogger } from '@quorate/peer/internal'
import { lock, queue } from '@quorate/recipes'
import { settled } from '../support/calls.ts'
import { SimulatedCluster } from '../support/cluster.ts'
import { unslicedTime } from '../support/world-time.ts'

const never = () => new Promise(() => {})
const risksOf = ({ run }) =>
  internalsOf(run.peer)
    .observer.risks()
    .map(({ name }) => name)

/** `changesOf(member)` has what differs from a healthy replica on its own machine. */
async function deploy(size, changesOf = () => ({}), voters = size) {
  const cluster = new SimulatedCluster(7, size, voters)
  const told = []
  cluster.timing = economyTiming
  cluster.logger = { ...silentLogger, warn: ({ risk }) => risk && told.push(risk) }
  cluster.settingsOf = (member) => ({
    setUp: {
      accepted: [],
      isDeployed: true,
      isReplica: true,
      lacksHandler: () => false,
      readMachine: async () => member.name,
      checksAtStart: [],
      checkPod: async () => [],
      ...changesOf(member),
    },
  })
  const portsOf = cluster.portsOf.bind(cluster)
  cluster.portsOf = (process, disk) => {
    const ports = portsOf(process, disk)
    const { isInMemory, rate = 1, offsetMs = 0 } = changesOf(cluster.members[process.machine - 1])
    // The simulator draws any speed within the drift bound, but also any wall clock.
    const { clock } = process
    const startsAt = cluster.world.now + offsetMs - clock.wall()
    return {
      ...ports,
      clock: {
        now: () => clock.now() * rate,
        wall: () => clock.wall() + startsAt + 2_000_000,
        setTimer: (at, callback) => clock.setTimer(at / rate + 1e-6, callback),
        soon: (callback) => clock.soon(callback),
      },
      ...(isInMemory && { storage: { isDurable: false, write: (_, done) => clock.soon(done) } }),
    }
  }
  const peers = cluster.members.map((member) => member.start(() => unslicedTime).peer)
  const leader = () => cluster.members.find(({ run }) => run?.peer.isLeader)
  return { cluster, told, peers, leader }
}

const third = (changes) => (member) => (member.machine === 3 ? changes : {})

describe('a cluster that looks for risks', function () {
  this.timeout(60_000)

  it('stays quiet through restarts, pauses and a suspension', async () => {
    const { cluster, told } = await deploy(3)
    for (const member of cluster.members) {
      await cluster.run(15_000)
      member.crash()
      await cluster.run(3_000)
      const { process } = member.start()
      for (const stop of ['pause', 'suspend']) {
        await cluster.run(10_000)
        process[stop]()
        await cluster.run(4_000)
        process.resume()
      }
    }
    await cluster.run(60_000)
    assert.deepEqual([told, cluster.fatal], [[], []])
  })

  for (const [risk, size, changesOf, use] of [
    ['one-voter', 1],
    ['one-machine', 3, () => ({ readMachine: async () => 'same' })],
    ['clock-offset', 3, third({ offsetMs: 30_000 })],
    ['mixed-storage', 3, third({ isInMemory: true })],
    ['queue-in-memory', 3, () => ({ isInMemory: true }), (peer) => queue(peer, 'a').text.put('x')],
    [
      'unhandled-sigterm',
      3,
      () => ({ lacksHandler: () => true }),
      (peer) => queue(peer, 'a').process(never),
    ],
  ]) {
    it(`tells of ${risk} once, after two minutes`, async () => {
      const { cluster, told, peers } = await deploy(size, changesOf)
      void use?.(peers[0])
      await cluster.run(120_000)
      assert.deepEqual(told, [])
      await cluster.until('it is told', () => told.length > 0, 25_000)
      await cluster.run(10_000)
      assert.deepEqual(told, [risk])
      assert.deepEqual(cluster.members.flatMap(risksOf), [risk])
      const reports = await settled(cluster, peers[0].reports())
      assert.deepEqual(
        reports.flatMap(({ report }) => report.risks ?? []).map(({ name }) => name),
        [risk],
      )
    })
  }

  it('tells of a queue in memory whose name is escaped', async () => {
    const { cluster, told, peers } = await deploy(3, () => ({ isInMemory: true }))
    await settled(cluster, queue(peers[0], '..').text.put('x'))
    await cluster.until('it is told', () => told.length > 0, 150_000)
    assert.deepEqual(told, ['queue-in-memory'])
  })

  it('does not say of one voter that the replicas beside it have other clusters', async () => {
    const { cluster, told, leader } = await deploy(2, undefined, 1)
    await cluster.until('it is told', () => told.length > 0, 150_000)
    const [{ name, warning }] = internalsOf(leader().run.peer).observer.risks()
    assert.equal(name, 'one-voter')
    assert.match(warning, /its failure stops the cluster, and a replica outside it/)
  })

  it('counts whileLeading as a job', async () => {
    const { cluster, told, peers } = await deploy(3, third({ lacksHandler: () => true }))
    void peers[2].whileLeading(never)
    await cluster.until('it is told', () => told.length > 0, 130_000)
    assert.deepEqual(told, ['unhandled-sigterm'])
  })

  it('stays quiet in memory without a queue, and without a handler after a single job', async () => {
    const { cluster, told, peers } = await deploy(3, () => ({
      isInMemory: true,
      lacksHandler: () => true,
    }))
    await settled(
      cluster,
      lock(peers[0], 'migration').run(() => {}),
    )
    await cluster.run(150_000)
    assert.deepEqual(told, [])
  })

  it('tells of a fast clock, and ends that risk when its peer is gone', async () => {
    const { cluster, told, leader } = await deploy(
      4,
      (member) => (member.machine === 4 ? { rate: 1.13 } : {}),
      3,
    )
    await cluster.until('there is a leader', leader, 30_000)
    await cluster.until('it is told', () => told.length > 0, 15_000)
    assert.deepEqual([told, risksOf(leader())], [['clock-speed'], ['clock-speed']])
    cluster.members[3].crash()
    await cluster.until('it has ended', () => risksOf(leader()).length === 0, 60_000)
  })

  it('goes on, and stops, beside checks that hang or fail', async () => {
    const fail = () => Promise.reject(new Error('no /proc'))
    const changes = {
      readMachine: fail,
      checksAtStart: [never, fail],
      checkPod: fail,
    }
    const { cluster, told, peers } = await deploy(1, () => changes)
    await cluster.run(150_000)
    assert.deepEqual(told, ['one-voter'])
    await settled(cluster, peers[0].stop())
  })
})
