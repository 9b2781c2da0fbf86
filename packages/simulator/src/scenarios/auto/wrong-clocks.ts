/** One of three replicas has a wall clock that is an hour off (A2). Guards `medianWallMs`. */
import { Stage } from '../../auto/stage.ts'
import type { Scenario } from '../scenario.ts'

function restartsWith(errorMs: number, store: 'memory' | 'durable'): Scenario {
  return {
    name: `tokens rise through restarts with one clock ${errorMs > 0 ? 'ahead' : 'behind'} (${store})`,
    run: (begin) => {
      const stage = new Stage(begin, { store, kind: store === 'memory' ? 'fixed' : 'external' })
      const { script, list, replicas } = stage
      // The founder is random, so each machine has the wrong clock twice.
      for (const wrong of [...replicas, ...replicas, undefined]) {
        list.clockErrorsMs.clear()
        if (wrong !== undefined) list.clockErrorsMs.set(wrong.machine, errorMs)
        for (const peer of replicas) peer.crash()
        script.run(10_000)
        for (const peer of replicas) peer.start()
        stage.expectHealing()
        if (store === 'memory') continue
        // Disks remember the epoch, so A2 would not see that it is ahead.
        const ageMs = list.trueWallMs - script.of(script.settle()).watches.cursor.epoch
        script.check(ageMs > 0 && ageMs < 20_000, `the epoch is from the right time: ${ageMs} ms`)
      }
    },
  }
}

export const founderIsAhead = restartsWith(3_600_000, 'memory')
export const founderIsBehind = restartsWith(-3_600_000, 'memory')
export const returningLeaderIsAhead = restartsWith(3_600_000, 'durable')
