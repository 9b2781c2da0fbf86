/** Bootstrapping a new cluster to replace a lost memory cluster. */

import { invariants } from '../../checkers/invariants.ts'
import type { SimulatedPeer } from '../../peer.ts'
import type { ProcessRun } from '../../process-run.ts'
import type { Write } from '../../workload/history.ts'
import type { Scenario } from '../scenario.ts'
import type { Script } from '../script.ts'

/** Tracks the peers that acquired the lock in any cluster, and the most that held it at once. */
class Holders {
  readonly #script: Script
  readonly #locks: { readonly run: ProcessRun; readonly write: Write }[] = []
  most = 0

  constructor(script: Script) {
    this.#script = script
    script.simulation.watch({ onStep: () => this.#count() })
  }

  lock(peer: SimulatedPeer): Write {
    const write = this.#script.lock(peer, '/e/lock')
    this.#locks.push({ run: this.#script.runOf(peer), write })
    return this.#script.done(write)
  }

  #count(): void {
    const holds = ({ run, write }: { run: ProcessRun; write: Write }) =>
      write.result?.ok === true && run.host.isSessionHeld
    this.most = Math.max(this.most, this.#locks.filter(holds).length)
  }
}

interface Replacement {
  readonly end: (voter: SimulatedPeer) => void
  /** Whether the remaining peer is cut off once the new peers have seen it. */
  readonly isCutOff?: boolean
  /** The delay between the new peers and the remaining peer, in each direction. */
  readonly distanceMs?: number
  /** How long the new peers are cut off, as if the network switch restarted too. */
  readonly switchMs?: number
}

/** Ends all voters and starts new ones at once. Returns how long their bootstrap takes. */
function replaceVoters(script: Script, replacement: Replacement): number {
  const { end, isCutOff, distanceMs = 0, switchMs = 0 } = replacement
  const holders = new Holders(script)
  const { leader, others } = script.bootstrap()
  const learner = script.start({ hasBootstrap: false })
  script.settle()
  holders.lock(learner)
  for (const voter of [leader, ...others]) end(voter)
  const initialVoters = [1, 2, 3].map(() => script.add({ hasBootstrap: true }))
  for (const initialVoter of initialVoters) {
    script.simulation.topology.slow(initialVoter.machine, learner.machine, distanceMs)
    script.simulation.topology.slow(learner.machine, initialVoter.machine, distanceMs)
    if (switchMs > 0) script.isolate(initialVoter)
    initialVoter.start()
  }
  script.run(switchMs)
  script.heal()
  if (isCutOff) {
    const isSeen = () => initialVoters.every((one) => script.of(one).membership.get(learner.id))
    script.until('the new peers see the learner', isSeen, 1_000)
    script.isolate(learner)
  }
  const hasLeader = () => script.leader() !== undefined
  const took = script.until('a new cluster is bootstrapped', hasLeader, 20_000)
  const second = holders.lock(script.leader() as SimulatedPeer)
  script.check(second.result?.ok === true, 'the new cluster grants the lock')
  script.check(holders.most === 1, `the lock has one holder at a time, not ${holders.most}`)
  return took
}

/**
 * The voters of a memory cluster are killed and restarted at once, and bootstrap an empty cluster,
 * while a learner holds a lock of the old one. Guards that the learner releases the lock on
 * evidence of their crash, and that the new voters then do not wait for it
 * (cluster/src/bootstrap/rebootstrap-guard.ts).
 */
export const successors: Scenario = {
  name: 'all memory voters are replaced at once, and the remaining learner releases its lock',
  run: (begin) => {
    const script = begin({ store: 'memory', without: invariants })
    const took = replaceVoters(script, { end: (voter) => voter.crash() })
    script.check(
      took < 1_000,
      `the bootstrap does not wait for an ended session; it took ${took} ms`,
    )
  },
}

/**
 * All memory voters lose power, so there is no crash evidence. Guards that no cluster is
 * bootstrapped while the remaining learner may still hold its lock.
 */
export const successorsUnproven: Scenario = {
  name: 'all memory voters lose power, and the new cluster waits for a lock of the old one',
  run: (begin) => {
    const script = begin({ store: 'memory', without: invariants })
    const took = replaceVoters(script, { end: losePower })
    script.check(
      took < 10_000,
      `the bootstrap takes little more than a session timeout; it took ${took} ms`,
    )
  },
}

/**
 * All voters are gone without proof: they lost power, or they are behind gateways, or they lost
 * their disks and are expected back. Their replacements find each other long before they find the
 * remaining learner. Guards that they look for existing peers first (cluster/src/bootstrap/rebootstrap-guard.ts).
 */
export const successorsFar: Scenario = {
  name: 'all voters are replaced at once, far from a lock holder',
  run: (begin) => {
    for (const seed of [1, 2, 3]) {
      const far = { seed, without: invariants }
      const [unproven, forwarded, durable] = [
        begin({ ...far, store: 'memory' }),
        begin({ ...far, store: 'memory', isForwarded: true }),
        begin({ ...far, store: 'durable' }),
      ]
      const end = (voter: SimulatedPeer) => voter.crash()
      replaceVoters(unproven, { end: losePower, distanceMs: 30 })
      for (const script of [forwarded, durable]) replaceVoters(script, { end, distanceMs: 30 })
      const late = { end: losePower, distanceMs: 30, switchMs: 1_000 }
      replaceVoters(begin({ ...far, store: 'memory' }), late)
    }
  },
}

/**
 * The remaining learner is cut off after the new peers have seen it. They declare it dead long
 * before its session ends by its own clock. Guards that they wait for every peer that they have
 * seen, even if it has gone silent.
 */
export const successorsUnheard: Scenario = {
  name: 'a new cluster waits for a lock of the old one, whose holder is cut off meanwhile',
  run: (begin) => {
    const script = begin({ store: 'memory', without: invariants })
    const took = replaceVoters(script, { end: losePower, isCutOff: true })
    script.check(took < 10_000, `the cut does not lengthen the wait; it took ${took} ms`)
  },
}

/**
 * Two of three memory voters lose power. The third holds a lock and is cut off from their
 * replacements, which abandon its cluster. Guards that they wait for its session to end.
 */
export const lastVoterUnheard: Scenario = {
  name: 'a new cluster waits for a lock of the last old voter, which is cut off',
  run: (begin) => {
    const script = begin({ store: 'memory', without: invariants })
    const holders = new Holders(script)
    const { leader, others } = script.bootstrap()
    const [holder, ...lost] = others
    holders.lock(holder)
    for (const voter of [leader, ...lost]) losePower(voter)
    const joining = script.startMany(3, { hasBootstrap: true })
    const { clusterId } = script.of(holder)
    const areJoining = () => joining.every((one) => script.of(one).clusterId === clusterId)
    script.until('they join the old cluster', areJoining, 1_000)
    script.isolate(holder)
    script.until('they bootstrap a new cluster', () => script.leader() !== undefined, 20_000)
    holders.lock(script.leader() as SimulatedPeer)
    script.check(holders.most === 1, `the lock has one holder at a time, not ${holders.most}`)
  },
}

function losePower(voter: SimulatedPeer): void {
  voter.crash({ losesPower: true })
}
