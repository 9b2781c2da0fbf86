/** A cluster recovered from one surviving peer that knows nothing of the last holder. */
import assert from 'node:assert/strict'
import { type Held, lock } from '@quorate/recipes'
import { type Member, SimulatedCluster } from '../support/cluster.ts'

describe('a lock, when the cluster is recovered', function () {
  this.timeout(60_000)

  it('is not granted again until the old hold has expired', async () => {
    const cluster = new SimulatedCluster(7, 5)
    const [holder, remaining, ...lost] = cluster.members as [Member, Member, ...Member[]]
    for (const member of cluster.members) member.start()
    const isThere = ({ run }: Member) => run?.peer.state.session.isHeld === true
    await cluster.until('the cluster is ready', () => cluster.members.every(isThere))

    /** Calls it in the member's process, and waits for the answer. */
    async function ask<T>({ run }: Member, call: () => Promise<T>): Promise<T> {
      const answer: { value?: T; error?: unknown; isThere: boolean } = { isThere: false }
      run?.process.arrive('stream', () => {
        call().then(
          (value) => Object.assign(answer, { value, isThere: true }),
          (error) => Object.assign(answer, { error, isThere: true }),
        )
      })
      await cluster.until('it is answered', () => answer.isThere, 20_000)
      if (answer.error !== undefined) throw answer.error
      return answer.value as T
    }
    const acquire = (member: Member) =>
      ask<Held>(member, async () => {
        assert.ok(member.run !== undefined)
        return await lock(member.run.peer, 'job').acquire()
      })

    cluster.isolate(remaining)
    await cluster.run(1_000)
    const held = await acquire(holder)
    for (const member of lost) member.crash()
    cluster.rejoin(remaining)
    await ask(remaining, async () => await remaining.run?.peer.recover({ acceptDataLoss: true }))
    const next = await acquire(remaining)
    assert.ok(next.isHeld)
    assert.equal(held.isHeld, false)
    assert.ok(next.fencingToken > held.fencingToken)
    assert.deepEqual(cluster.fatal, [])
  })
})
