/** Peers with `host: 'lan'` that get another address while they run (N1). */
import type { SimulatedPeer } from '../../peer.ts'
import type { Scenario } from '../scenario.ts'
import type { Script } from '../script.ts'

type Change = (script: Script, leader: SimulatedPeer, follower: SimulatedPeer) => void

const changes: Record<string, Change> = {
  'the leader gets a new address': (_, leader) => leader.changeAddress(),
  'a follower gets a new address': (_, _leader, follower) => follower.changeAddress(),
  'all peers get new addresses at once': (script) => {
    for (const peer of script.peers) peer.changeAddress()
  },
  'two peers swap their addresses': (script, leader, follower) => {
    const { address } = script.runOf(leader).process
    leader.changeAddress({ to: script.runOf(follower).process.address })
    follower.changeAddress({ to: address })
  },
  'the network is gone for a minute and returns with new addresses': (script) => {
    for (const peer of script.peers) script.isolate(peer)
    script.run(60_000)
    script.heal()
    for (const peer of script.peers) peer.changeAddress()
  },
}

/** The links to an old address break only after 9 s, so the peers must replace them earlier. */
export const addressChanges: Scenario[] = Object.entries(changes).map(([name, change]) => ({
  name,
  run: (begin) => {
    for (const store of ['durable', 'memory'] as const) {
      const script = begin({ isOnLan: true, store })
      const { leader, others } = script.bootstrap()
      const { clusterId } = script.of(leader)
      script.done(script.lock(leader, '/e/leader'))
      script.done(script.lock(others[0], '/e/follower'))
      script.set(leader, '/a/in-flight')
      change(script, leader, others[0])
      script.settle(4_000)
      for (const peer of script.peers) script.checkWrite(peer)
      script.check(script.of(leader).clusterId === clusterId, 'the cluster is the same')
      script.conclude()
      script.check(script.marks('identity-clash') === 0, 'no peer sees one id at two addresses')
    }
  },
}))

/** A sole voter has no links whose end would make it step down. */
export const soleVoterMoves: Scenario = {
  name: 'a sole voter gets a new address',
  run: (begin) => {
    const script = begin({ isOnLan: true, expect: 1, store: 'memory' })
    const voter = script.start({ hasBootstrap: true })
    script.settle(15_000)
    const learner = script.start({ hasBootstrap: false })
    script.settle()
    script.done(script.lock(voter, '/e/lock'))
    voter.changeAddress()
    script.settle(2_000)
    const { result } = script.done(script.lock(learner, '/e/lock'))
    script.check(result?.ok === true, 'its lock is free')
    script.conclude()
  },
}

/**
 * The machine still has the old address, so the links to it close and it refuses new ones, as after a
 * crash. The report of the new address is lost. Guards the tag `isForwarded` in cluster/src/assemble.ts.
 */
export const oldAddressRefuses: Scenario = {
  name: 'the old address of a running peer refuses connections',
  run: (begin) => {
    const script = begin({ isOnLan: true })
    const { topology } = script.simulation
    const { weather } = topology
    const [holder] = script.bootstrap().others
    topology.weather = { ...weather, loss: 1 }
    holder.changeAddress({ isSilent: false })
    script.run(50)
    topology.weather = weather
    script.settle()
    script.conclude()
  },
}

/** The bootstrap guard skips the peer's own address, but must probe one that the peer has given up. */
export const stalledAtFormerAddress: Scenario = {
  name: 'a first start waits for a stalled device that has its former address',
  run: (begin) => {
    const script = begin({ isOnLan: true, expect: 1 })
    const voter = script.start({ hasBootstrap: true })
    script.settle(15_000)
    const newcomer = script.start({ hasBootstrap: true })
    const { address } = script.runOf(newcomer).process
    newcomer.changeAddress()
    voter.changeAddress({ to: address })
    script.pause(voter)
    script.run(15_000)
    script.check(script.of(newcomer).clusterId === undefined, 'it has started no cluster')
    script.conclude()
  },
}
