/** Peers join an in-memory cluster whose voter set is complete (cluster/src/autopilot/newcomers.ts). */
import { lanTiming } from '@quorate/kernel'
import type { Scenario } from '../scenario.ts'
import { reconfigure } from '../timing/datacenter.ts'

export const joinersExit: Scenario = {
  name: 'peers without bootstrap take no vote from live voters',
  run: (begin) => {
    const script = begin({ store: 'memory' })
    const { leader } = script.bootstrap()
    const before = leader.voters?.join()
    const joiners = script.startMany(2, { hasBootstrap: false })
    script.run(3_000)
    script.check(leader.voters?.join() === before, 'the initial voters keep their votes')
    for (const joiner of joiners) script.crash(joiner)
    script.checkWrite(leader)
    script.conclude()
  },
}

export const joinersFillVacancies: Scenario = {
  name: 'peers without bootstrap fill vacant votes',
  run: (begin) => {
    const script = begin({ store: 'memory', voters: 5 })
    const { leader } = script.bootstrap()
    script.startMany(2, { hasBootstrap: false })
    script.until('five peers vote', () => leader.voters?.length === 5, 3_000)
    script.conclude()
  },
}

export const replicasReplaced: Scenario = {
  name: 'votes move to new peers with bootstrap, and leadership stays',
  run: (begin) => {
    const script = begin({ store: 'memory' })
    const { leader, others } = script.bootstrap()
    const { term } = script.of(leader).election
    const fresh = script.startMany(3, { hasBootstrap: true })
    script.startMany(2, { hasBootstrap: false })
    script.run(3_000)
    const voting = fresh.filter(({ id }) => leader.voters?.includes(id))
    script.check(voting.length === 2 && leader.voters?.length === 3, 'they have two of three votes')
    script.check(script.of(leader).election.term === term, 'there was no election')
    for (const old of [leader, ...others]) script.crash(old)
    script.checkWrite(script.settle())
    script.conclude()
  },
}

export const replacedUnderFasterTiming: Scenario = {
  name: 'votes stay with the latest newcomers, although earlier ones joined under a slower timing',
  run: (begin) => {
    const script = begin({ store: 'memory' })
    const { leader } = script.bootstrap()
    const earlier = script.startMany(2, { hasBootstrap: true })
    script.run(3_000)
    reconfigure(script, leader, { ...lanTiming, sessionTimeoutMs: 2_000 })
    script.startMany(2, { hasBootstrap: true })
    // This is more than six of the new safety periods, and less than six of the old ones.
    script.run(20_000)
    for (const peer of earlier) script.crash(peer)
    script.checkWrite(script.settle())
    script.conclude()
  },
}
