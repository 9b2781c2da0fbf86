/** The lock of a killed process is released by crash evidence, not by the session timeout (S7). */
import type { SimulatedPeer } from '../../peer.ts'
import type { Scenario } from '../scenario.ts'
import type { Script } from '../script.ts'

const maxTakeoverMs = 100

/**
 * Two followers keep links to each other but exchange no frames. A follower that restarts therefore
 * knows the other's boot counter only from the member list. Guards `latestBootOf` in links.ts.
 */
export const holdersKilledAfterRestarts: Scenario = {
  name: 'a follower holds a lock and is killed after the other follower restarted',
  run: (begin) => {
    for (const store of ['durable', 'memory'] as const) {
      const script = begin({ store })
      const { others } = script.bootstrap()
      // From the second round on, the surviving follower is the one that restarted last.
      for (const round of [0, 1, 2, 3]) {
        const holder = round % 2 === 0 ? others[0] : others[1]
        killHolder(script, holder, `/lock-${round}`)
        holder.start()
        script.until('three live peers vote', () => allVote(script), 20_000)
        script.settle()
      }
      script.conclude()
    }
  },
}

function killHolder(script: Script, holder: SimulatedPeer, path: string): void {
  const leader = script.settle()
  script.check(leader !== holder, `${holder.name} is a follower`)
  script.check(script.done(script.lock(holder, path)).result?.ok === true, 'it has the lock')
  script.run(500)
  script.crash(holder)
  const isFree = () => script.of(leader).state.tree.get(path) === undefined
  script.until(`${path} is free`, isFree, maxTakeoverMs)
}

function allVote(script: Script): boolean {
  const leader = script.leader()
  const voters = leader === undefined ? [] : script.of(leader).state.committedVoters
  return voters.length === 3 && script.peers.every(({ id }) => voters.includes(id))
}
