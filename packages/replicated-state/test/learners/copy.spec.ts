import assert from 'node:assert/strict'
import type { CopyProgress } from '../../src/index.ts'
import { MiniNetwork } from '../support/network.ts'

/** A leader with 40 values of 20 kB, and a learner that has deferred its log. */
function deferredLearner(keptEntries: number) {
  const net = new MiniNetwork(1)
  net.compaction = { keptEntries, keptBytes: 10_000_000 }
  const [leader, learner] = [net.add('a'), net.add('l')]
  net.onStart = (node) => {
    if (node === learner) node.input({ type: 'defer-log', isDeferred: true })
  }
  leader.start()
  net.bootstrap(['a'])
  net.run(50)
  assert.ok(net.elect(leader))
  leader.input({ type: 'open-session' })
  assert.ok(net.run(1_000, () => leader.state.session !== undefined))
  for (let id = 1; id <= 40; id++) {
    const operation = { type: 'set', path: `/k${id}`, value: new Uint8Array(20_000) } as const
    leader.input({ type: 'operate', operations: [{ id, operation }] })
    net.run(10)
  }
  learner.start()
  return { net, learner }
}

/** Lets the learner copy the store, and returns the progress after each of its steps. */
function copy({ net, learner }: ReturnType<typeof deferredLearner>): CopyProgress[] {
  const steps: CopyProgress[] = []
  net.onStep = (node) => {
    if (node === learner && node.state.copyProgress) steps.push(node.state.copyProgress)
  }
  learner.input({ type: 'defer-log', isDeferred: false })
  assert.ok(net.run(2_000, () => learner.state.tree.size === 40))
  assert.equal(learner.state.copyProgress, undefined)
  assert.ok(steps.every(({ done, total }) => done <= total))
  return steps
}

describe("a learner's copy of the store", () => {
  it('does not begin while the log is deferred', () => {
    const { net, learner } = deferredLearner(5)
    const sent: string[] = []
    net.onStep = (_, effects) => {
      for (const effect of effects) if (effect.type === 'send') sent.push(effect.message.type)
    }
    net.run(5_000)
    assert.deepEqual(sent, [])
    assert.equal(learner.state.log.last.index, 0)
  })

  it('reports the bytes of a snapshot as they arrive and are loaded', () => {
    const steps = copy(deferredLearner(5))
    const received = steps.filter(({ phase }) => phase === 'receiving').map(({ done }) => done)
    assert.ok(new Set(received).size > 5)
    assert.ok(steps.some(({ phase, total }) => phase === 'loading' && total > 800_000))
  })

  it('reports the entries of a log that is still whole', () => {
    const steps = copy(deferredLearner(1_000))
    assert.ok(steps.every(({ phase }) => phase === 'replaying'))
    assert.ok(new Set(steps.map(({ done }) => done)).size > 1)
  })
})
