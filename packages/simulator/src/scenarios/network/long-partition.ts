/**
 * A partition lasts longer than dead members are remembered, and the cluster heals itself (M4, V1).
 */
import type { SimulatedPeer } from '../../peer.ts'
import type { Scenario } from '../scenario.ts'
import type { Script } from '../script.ts'
import { has } from '../state/orphaned-keys.ts'

const minuteMs = 60_000

/** Forgotten members are retried at least every five minutes (docs/explanation/membership.md). */
const foundMs = 5 * minuteMs

/**
 * The leader and another voter, which restarts meanwhile, are cut off from three voters and a
 * learner for an hour. The learner replaces one of them, and the majority continues. Their return causes no
 * election, and they catch up from a snapshot. Guards that the addresses of forgotten members are
 * kept (membership/src/join/address-book.ts).
 */
export const cutForAnHour: Scenario = {
  name: 'two of six are cut off for an hour, and return by themselves',
  run: (begin) => {
    const script = begin({ expect: 5, voters: 5, keepEntries: 10 })
    const { leader, others } = script.bootstrap()
    const [restarted] = others
    script.start({ hasBootstrap: false })
    script.settle()
    const few = [leader, restarted]
    const many = script.peers.filter((peer) => !few.includes(peer))
    cutInTwo(script, few, many)
    const waiting = script.set(leader, '/a/few')
    const another = () => many.find((peer) => peer === script.leader())
    script.until('one of the four leads', () => another() !== undefined, 2_000)
    const next = another() as SimulatedPeer
    const { term } = script.of(next).election
    for (let minute = 1; minute <= 60; minute++) {
      script.run(minuteMs)
      if (minute === 30) script.crash(restarted)
      if (minute === 31) restarted.start()
      for (const peer of many) script.done(script.set(peer, `/a/${peer.name}-${minute}`))
    }
    script.check(waiting.result === undefined, 'the two have acknowledged nothing')
    const isVoter = ({ id }: SimulatedPeer) => next.voters?.includes(id)
    script.check(many.every(isVoter), 'the learner has the vote of one of them')
    forgotten(script, few, many)

    findEachOther(script)
    script.settle()
    const isSame = script.leader() === next && script.of(next).election.term === term
    script.check(isSame, 'the leader and term are unchanged since the cut')
    for (const peer of few) {
      for (const { name } of many)
        script.check(has(script, peer, `/a/${name}-60`), 'no write is missing')
      script.checkWrite(peer)
    }
    script.conclude()
  },
}

/** Six voters split three and three. There is no leader for an hour, and then one is elected. */
export const cutEvenly: Scenario = {
  name: 'three and three voters are cut apart for an hour, and find each other by themselves',
  run: (begin) => {
    const script = begin({ expect: 6, voters: 7 })
    const { leader } = script.bootstrap()
    script.done(script.set(leader, '/a/1'))
    const [some, others] = [script.peers.slice(0, 3), script.peers.slice(3)]
    cutInTwo(script, some, others)
    script.run(1_000)
    for (let minute = 1; minute <= 60; minute++) {
      script.run(minuteMs)
      script.check(script.leader() === undefined, 'there is no leader')
    }
    forgotten(script, some, others)

    findEachOther(script)
    script.settle()
    for (const peer of script.peers) script.check(has(script, peer, '/a/1'), 'nothing is lost')
    script.conclude()
  },
}

/** Partitions the peers and turns discovery off. */
function cutInTwo(
  script: Script,
  some: readonly SimulatedPeer[],
  others: readonly SimulatedPeer[],
): void {
  script.simulation.discovery.isSilent = true
  for (const one of some) for (const other of others) script.cutBothWays(one, other)
}

function forgotten(
  script: Script,
  some: readonly SimulatedPeer[],
  others: readonly SimulatedPeer[],
): void {
  const knows = (a: SimulatedPeer, b: SimulatedPeer) =>
    script.of(a).membership.get(b.id) !== undefined
  const isKnown = some.some((one) => others.some((other) => knows(one, other) || knows(other, one)))
  script.check(!isKnown, 'neither side remembers the other')
}

function findEachOther(script: Script): void {
  script.heal()
  const { peers } = script
  const seesAll = (peer: SimulatedPeer) => {
    const { membership } = script.of(peer)
    return peers.every(({ id }) => membership.get(id)?.status === 'alive')
  }
  script.until('all views agree', () => peers.every(seesAll), foundMs)
}
