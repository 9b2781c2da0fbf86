import assert from 'node:assert/strict'
import { mayBeWorker } from '@quorate/test-support/each-thread'
import { createPeer, uniqueCluster } from '@quorate/test-support/peers'
import { until } from '@quorate/test-support/until'
import { envOf, run, start } from './run.ts'

describe("a leader that runs none of the application's work", function () {
  this.timeout(120_000)

  /** Starts a peer with `whileLeading`, which records its warnings about it. */
  async function worker(options, warnings) {
    const warn = (_, text) => text.includes('whileLeading') && warnings.push(text)
    const logger = { debug() {}, info() {}, warn, error() {} }
    const peer = await createPeer({ ...options, logger })
    void peer.whileLeading(() => {})
    await peer.ready()
    return peer
  }

  it('gives way to a voter with handlers, if it is `serve`', async () => {
    // With these timeouts, a busy machine causes no election.
    const options = { cluster: uniqueCluster('third'), timing: 'wan' }
    await using a = await createPeer(options)
    await using b = await createPeer(options)
    const third = start(envOf(a), [
      'serve',
      '--bootstrap',
      '1',
      '--timing',
      'wan',
      '--name',
      'third',
    ])
    await until('all three vote', () => a.quorum.voters.length === 3, 60_000)
    assert.equal(a.leader?.name, 'third')
    a.messages.json.handle('job', () => 'resize')
    await until('the replica leads', () => a.isLeader, 60_000)
    assert.equal(await b.messages.json.request('leader', 'job', null), 'resize')
    third.child.kill()
    await third.done
  })

  it('causes a warning at a learner and in `doctor`, but not for an observer', async () => {
    const options = { cluster: uniqueCluster('stranded'), voters: 1 }
    const warnings = []
    await using leader = await createPeer({ ...options, name: 'idle', bootstrap: { expect: 1 } })
    await using _observer = await worker({ ...options, voter: false }, warnings)
    await using _learner = await worker({ ...options, worker: mayBeWorker }, warnings)
    const doctor = async () => (await run(leader, 'doctor')).stdout
    await until('the learner warns', () => warnings.length > 0, 30_000)
    assert.match(await doctor(), /Warning: .*whileLeading runs nowhere, because the leader idle/)
    void leader.whileLeading(() => {})
    assert.doesNotMatch(await doctor(), /whileLeading/)
    assert.equal(warnings.length, 1)
  })

  it('causes a warning that advises no priority which is set already', async () => {
    const options = { cluster: uniqueCluster('stranded'), voters: 1 }
    const warnings = []
    await using leader = await createPeer({ ...options, bootstrap: { expect: 1 } })
    // Without `bootstrap`, a learner claims no vote.
    await using _learner = await worker({ ...options, name: 'keen', priority: 5 }, warnings)
    await until('the learner warns', () => warnings.length > 0, 30_000)
    for (const text of [warnings[0], (await run(leader, 'doctor')).stdout]) {
      assert.match(text, /keen\s+waits\s+to\s+take\s+over/)
      assert.doesNotMatch(text, /higher\s+priority/)
    }
  })
})
