/** Peers join an in-memory cluster whose voter set is complete (cluster/src/autopilot/newcomers.ts). */
import type { Scenario } from '../scenario.ts'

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
