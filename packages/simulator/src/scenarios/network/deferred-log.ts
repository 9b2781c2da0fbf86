/** A peer that looks at the cluster through reports alone, as `quorate status` and `transfer` do. */
import { dispatch } from '../../process-run.ts'
import type { Scenario } from '../scenario.ts'

/** Guards `isDeferred` (registration.ts) and `#noteLeader` (report-requests.ts). */
export const deferredLog: Scenario = {
  name: 'a peer that defers its log gets none, but finds the leader and has it transferred',
  run: (begin) => {
    const script = begin()
    const { leader, others } = script.bootstrap()
    const [target] = others
    script.checkWrite(leader)
    const onlooker = script.start({ hasBootstrap: false })
    const run = script.runOf(onlooker)
    const { election, state } = script.of(onlooker)
    dispatch(run, { type: 'defer-log', isDeferred: true })
    const askUntilLedBy = (id: string) => {
      for (let round = 1; round <= 30 && election.leader !== id; round++) {
        dispatch(run, { type: 'ask-reports', id: round, timeoutMs: 90, probesLinks: false })
        script.run(100)
      }
      script.check(election.leader === id, 'the reports show the leader')
    }
    askUntilLedBy(leader.id)
    dispatch(run, { type: 'ask-transfer', to: target.id })
    askUntilLedBy(target.id)
    script.run(2_000)
    script.check(state.log.last.index === 0, 'no leader has sent it an entry')
    dispatch(run, { type: 'defer-log', isDeferred: false })
    script.settle()
    script.checkWrite(onlooker)
    script.conclude()
  },
}
