/** Automatic replicas whose list takes seconds to read (A1, A5). */
import { Stage } from '../../auto/stage.ts'
import type { SimulatedPeer } from '../../peer.ts'
import type { Scenario } from '../scenario.ts'

/** Guards `Listing.isFailing`: a leader that took this for an outage would renew its permit. */
export const removedBehindSlowList: Scenario = {
  name: 'a replica whose list is slow stops before its replacement starts',
  run: (begin) => {
    const stage = new Stage(begin, { replicas: 1, lagMs: 0 })
    const { script, list, replicas } = stage
    const [old] = replicas as [SimulatedPeer]
    list.delayMs = 2_200
    script.run(10_000)
    stage.delist(old)
    const next = stage.run.orchestrator.add()
    stage.separate([old], [next])
    const { host, process } = script.runOf(old)
    let longestMs = 0
    for (let i = 0; i < 200; i++) {
      script.run(10)
      longestMs = Math.max(longestMs, (host.sessionDeadline ?? 0) - process.clock.now())
    }
    script.check(longestMs < 2_500, `a reading's age counts from its request: ${longestMs} ms`)
    list.delayMs = 0
    script.until('the replacement leads', () => stage.leads(next), 20_000)
  },
}

function slowsDown(count: number, delayMs: number): Scenario {
  return {
    name: `a cluster of ${count} goes on while its list takes ${delayMs} ms, and when it then fails`,
    run: (begin) => {
      const stage = new Stage(begin, { replicas: count, lagMs: 0 })
      const { script, list, replicas } = stage
      stage.run.steadiness.isDue = true
      list.delayMs = delayMs
      script.run(20_000)
      for (const { machine } of replicas) list.outages.add(machine)
      script.run(15_000)
    },
  }
}

export const slowingLists: readonly Scenario[] = [1, 3].flatMap((count) =>
  [2_500, 3_200, 6_000].map((delayMs) => slowsDown(count, delayMs)),
)
