/** A change of the voters waits for the previous change (C1). */
import type { Scenario } from '../scenario.ts'

/** Guards `mayReconfigure` in replicated-state/src/replication/leader.ts. */
export const targetNotCommitted: Scenario = {
  name: 'no learner is promoted before the higher target is committed',
  run: (begin) => {
    const script = begin()
    const { leader } = script.bootstrap()
    script.startMany(2, { hasBootstrap: false })
    script.settle()
    script.run(1_000)
    const acks = script.hold({ when: 'append-ack' })
    script.setVoterCount(leader, 5)
    script.run(1_000)
    acks.release()
    script.until(
      'five peers vote',
      () => script.of(leader).state.committedVoters.length === 5,
      5_000,
    )
    script.conclude()
  },
}
