/** Schedulers that are stopped and started again, as at each deployment. */
import assert from 'node:assert/strict'
import { scheduler } from '../../src/scheduler/scheduler.ts'
import { type Member, SimulatedCluster } from '../support/cluster.ts'
import { onClock } from '../support/on-clock.ts'

const everyMs = 20

describe('a scheduler that is stopped', function () {
  this.timeout(30_000)

  it('leaves unstarted occurrences to the next scheduler, whenever it stops', async () => {
    const cluster = new SimulatedCluster(7, 3)
    const { world } = cluster
    for (const member of cluster.members) member.start()
    const isThere = ({ run }: Member) => run?.peer.state.session.isHeld === true
    await cluster.until('the cluster is ready', () => cluster.members.every(isThere))
    const run = cluster.members.find(({ run }) => run?.peer.isLeader === false)?.run
    assert.ok(run !== undefined)
    const runs: number[] = []
    for (let steps = 0; steps < 60; steps++) {
      const count = runs.length
      const one = scheduler(
        onClock(run, () => world.now),
        'job',
        {
          schedule: { every: everyMs },
          catchUp: 'all',
          run: ({ at }) => runs.push(at.getTime()),
        },
      )
      await cluster.until('it runs', () => runs.length > count)
      for (let step = 0; step < steps; step++) await cluster.until('a step', nextStep())
      let isStopped = false
      void one.stop().then(() => {
        isStopped = true
      })
      await cluster.until('it has stopped', () => isStopped)
    }
    const [first = 0] = runs
    const due = runs.map((_, i) => first + i * everyMs)
    assert.deepEqual(runs, due)
  })
})

/** Returns a condition that holds from its second call on. */
function nextStep(): () => boolean {
  let isAsked = false
  return () => {
    const wasAsked = isAsked
    isAsked = true
    return wasAsked
  }
}
