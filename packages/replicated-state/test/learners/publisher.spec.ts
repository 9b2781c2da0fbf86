import assert from 'node:assert/strict'
import { LearnerCluster } from '../support/learner-cluster.ts'

function written(cluster: LearnerCluster, writes = 40): LearnerCluster {
  cluster.write(writes)
  assert.ok(cluster.net.run(2_000, () => cluster.hasDelivered))
  return cluster
}

describe('a follower that publishes for the leader', function () {
  this.timeout(60_000)

  it('reaches every learner, and the leader streams nothing to them', () => {
    const { publishers, streamed } = written(new LearnerCluster({ learners: 5 }))
    assert.deepEqual([...publishers], ['b'])
    assert.equal(streamed, 0)
  })

  it("keeps the leader's bytes at 100 learners below twice those at 10", () => {
    const bytesAt = (learners: number) => written(new LearnerCluster({ learners }), 100).leaderBytes
    const [few, many] = [bytesAt(10), bytesAt(100)]
    assert.ok(many <= 2 * few, `${many} and ${few} bytes`)
  })

  it('is not used for a few learners', () => {
    assert.deepEqual([...written(new LearnerCluster({ learners: 3 })).publishers], ['a'])
  })

  it("may be absent: the leader's probes do not overtake its own publications either", () => {
    const cluster = new LearnerCluster({ learners: 2 })
    cluster.publishMs = 30
    assert.equal(written(cluster).streamed, 0)
  })

  it('is never a peer that reports no listeners, as 0.1.0 does', () => {
    const publishersWith = (...withoutListeners: string[]) => [
      ...written(new LearnerCluster({ learners: 5, withoutListeners })).publishers,
    ]
    assert.deepEqual(publishersWith('b', 'c'), ['a'])
    assert.deepEqual(publishersWith('b'), ['c'])
  })

  for (const fault of ['crashes', 'stalls']) {
    it(`is replaced when it ${fault}`, () => {
      const cluster = written(new LearnerCluster({ learners: 5 }))
      const publisher = cluster.net.peer('b')
      if (fault === 'crashes') publisher.crash()
      else publisher.pause()
      written(cluster, 150)
      cluster.publishers.clear()
      cluster.streamed = 0
      assert.deepEqual([...written(cluster).publishers], ['c'])
      assert.equal(cluster.streamed, 0)
    })
  }
})
