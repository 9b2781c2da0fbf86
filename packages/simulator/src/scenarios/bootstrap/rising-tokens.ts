/** A cluster in memory with `expect` ends without a trace (B2). Guards `firstRevision`. */
import type { Scenario } from '../scenario.ts'

function restartsInMemory(expect: number): Scenario {
  return {
    name: `tokens rise when a cluster of ${expect} with expect restarts in memory`,
    run: (begin) => {
      const script = begin({ store: 'memory', expect })
      for (let round = 0; round < 3; round++) {
        const peers = Array.from({ length: expect }, () => script.add({ hasBootstrap: true }))
        for (const peer of peers) peer.wallErrorMs = script.world.between(-100, 100)
        for (const peer of peers) peer.start()
        const leader = script.settle(10_000)
        for (let n = 0; n < 3; n++) script.checkWrite(leader)
        for (const peer of peers) peer.crash()
        script.run(1_000)
        script.restartCheckers()
      }
    },
  }
}

export const soleVoterRestarts = restartsInMemory(1)
export const threeVotersRestart = restartsInMemory(3)
