/** New peers start while an existing cluster is stalled. These guard cluster/src/bootstrap/bootstrap-guard.ts. */
import type { Address } from '@quorate/kernel'
import { invariants } from '../../checkers/invariants.ts'
import type { SimulatedPeer } from '../../peer.ts'
import type { Scenario } from '../scenario.ts'
import type { Script } from '../script.ts'

/** Longer than every bounded wait before a bootstrap. */
const longStallMs = 30_000

export const scaleUpWhileStalled: Scenario = {
  name: 'three new peers wait for a stalled cluster and join it',
  run: (begin) => {
    for (const store of ['memory', 'durable'] as const) {
      for (const stallMs of [1_500, longStallMs]) {
        const script = begin({ store })
        const voters = bootstrap(script)
        for (const voter of voters) script.pause(voter)
        const added = script.startMany(3, { hasBootstrap: true })
        script.run(stallMs)
        checkWaiting(script, added, voters)
        resumeAndJoin(script, voters)
      }
    }
  },
}

export const stallWhileJoining: Scenario = {
  name: 'new peers wait for voters that stall after answering and are declared dead',
  run: (begin) => {
    const script = begin({ store: 'memory' })
    const voters = bootstrap(script)
    const added = script.startMany(3, { hasBootstrap: true })
    for (const voter of voters) for (const peer of added) script.bar(peer, voter)
    const areJoining = () => added.every((peer) => script.of(peer).clusterId !== undefined)
    script.until('the new peers know the cluster', areJoining, 1_000)
    for (const voter of voters) script.pause(voter)
    script.heal()
    script.run(longStallMs)
    checkWaiting(script, added, voters)
    resumeAndJoin(script, voters)
  },
}

export const stalledVotersKnownByGossip: Scenario = {
  name: 'new peers wait for stalled voters that only gossip from a learner names',
  run: (begin) => {
    // The learner reports the voters as alive at first, and as dead later.
    for (const startAfterMs of [0, 10_000]) {
      const script = begin({ store: 'memory' })
      const voters = bootstrap(script)
      const learner = script.start({ hasBootstrap: false })
      script.settle()
      script.simulation.discovery.isSilent = true
      for (const voter of voters) script.pause(voter)
      script.run(startAfterMs)
      const added = script.startMany(3, { hasBootstrap: true })
      list(script, added, addressesOf(script, [learner]))
      script.run(longStallMs)
      checkWaiting(script, added, voters)
      resumeAndJoin(script, voters)
    }
  },
}

export const stalledClusterKilled: Scenario = {
  name: 'new peers bootstrap once the stalled voters are killed or lose power',
  run: (begin) => {
    for (const losesPower of [false, true]) {
      // The other checkers assume a single log.
      const without = invariants.filter((invariant) => invariant !== 'B1')
      const script = begin({ store: 'memory', without })
      const voters = bootstrap(script)
      for (const voter of voters) script.pause(voter)
      const added = script.startMany(3, { hasBootstrap: true })
      script.run(10_000)
      checkWaiting(script, added, voters)
      for (const voter of voters) voter.crash({ losesPower })
      script.settle(losesPower ? 6_500 : 1_000)
    }
  },
}

export const bootstrapBesideOtherAddresses: Scenario = {
  name: 'addresses that refuse or belong to another cluster do not block a bootstrap',
  run: (begin) => {
    const neighbour = begin()
    const others = addressesOf(neighbour, bootstrap(neighbour))
    const script = begin({ beside: neighbour })
    list(script, script.startMany(3, { hasBootstrap: true }), [...others, '10.0.0.99:7000'])
    // Membership asks these addresses one at a time, which takes about a second.
    script.settle(2_000)
  },
}

function bootstrap(script: Script): SimulatedPeer[] {
  const { leader, others } = script.bootstrap()
  return [leader, ...others]
}

function addressesOf(script: Script, peers: readonly SimulatedPeer[]): Address[] {
  return peers.map((peer) => script.runOf(peer).process.address)
}

/** Gives the peers a seed list with their own addresses and the others. */
function list(script: Script, peers: readonly SimulatedPeer[], others: readonly Address[]): void {
  const seeds = [...addressesOf(script, peers), ...others]
  for (const peer of peers) script.simulation.discovery.list(script.runOf(peer).process, seeds)
}

function checkWaiting(
  script: Script,
  added: readonly SimulatedPeer[],
  stalled: readonly SimulatedPeer[],
): void {
  const expected = String(addressesOf(script, stalled).sort())
  for (const peer of added) {
    const named = String([...script.of(peer).unansweredAddresses].sort())
    script.check(named === expected, `${peer.name} waits for ${expected}, not for ${named}`)
  }
}

function resumeAndJoin(script: Script, voters: readonly SimulatedPeer[]): void {
  for (const voter of voters) script.resume(voter)
  script.settle(10_000)
  const clusterIds = new Set(script.peers.map((peer) => script.of(peer).clusterId))
  script.check(clusterIds.size === 1, `there is one cluster, not ${clusterIds.size}`)
  script.conclude()
}
