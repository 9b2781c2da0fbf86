/** A learner has the highest priority (V2). Guards cluster/src/autopilot/claimants.ts. */
import { checkPriority } from '../../checkers/raft/priority.ts'
import type { Scenario } from '../scenario.ts'

export const learnerOutranksVoters: Scenario = {
  name: 'a learner with the highest priority replaces the lowest voter, and leads',
  run: (begin) => {
    const script = begin({ priorities: [2, 1, 3, 4], voters: 5 })
    script.bootstrap()
    const highest = script.start({ hasBootstrap: true })
    script.run(4_000)
    script.check(highest.voters?.includes(highest.id) === false, 'it waits for a safety period')
    checkPriority(script.simulation, 4_000)
    script.conclude()
    const voting = script.peers.filter(({ id }) => highest.voters?.includes(id))
    script.check(
      voting.map(({ priority }) => priority).join() === '2,3,4',
      'the highest three vote',
    )
  },
}
