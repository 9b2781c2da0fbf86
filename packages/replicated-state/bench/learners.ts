/**
 * Measures the leader's replication machine with up to 1,000 simulated learners. It has no sockets
 * or heartbeats; `npm run bench -- learners` has both.
 */
import { LearnerCluster } from '../test/support/learner-cluster.ts'

const writes = 100

for (const hasPubsub of [true, false]) {
  for (const learners of [10, 100, 1_000]) {
    const cluster = new LearnerCluster({ learners, hasPubsub })
    const { state } = cluster.leader
    const step = state.step.bind(state)
    let microseconds = 0
    state.step = (input, now) => {
      const before = process.threadCpuUsage()
      const effects = step(input, now)
      const { user, system } = process.threadCpuUsage(before)
      microseconds += user + system
      return effects
    }
    cluster.write(writes)
    const bytes = Math.round(cluster.leaderBytes / writes)
    const cost = `${bytes} bytes and ${(microseconds / 1_000 / writes).toFixed(2)} ms per write`
    console.log(`${learners} simulated learners, gossip ${hasPubsub ? 'on' : 'off'}: ${cost}`)
  }
}
