import assert from 'node:assert/strict'
import { Healing } from '../../../src/checkers/auto/healing.ts'

function newRun() {
  const state = { tree: new Map(), appliedIndex: 0, digest: () => new Uint8Array() }
  return { name: 'r1', host: { cluster: { clusterId: 'one', state } } }
}

/** Whether A4 accepts a replica whose process is replaced by `next` during the wait. */
function accepts(next, { writes }) {
  const peer = { run: newRun() }
  const reports = []
  const world = { now: 10_000, after: () => {}, between: () => 1 }
  const healing = new Healing({
    world,
    plan: { keysPerTurn: 1, deletedKeysPerTurn: 1 },
    report: (_, text) => reports.push(text),
    until: () => {
      peer.run = next
      if (writes) healing.onNotice(next, { type: 'result', id: 1, result: { ok: true } })
    },
  })
  healing.expectWithin(1_000, [peer])
  return reports.length === 0
}

describe('the checker of A4', () => {
  it('judges a replica that is upgraded during the wait by its new process', () => {
    assert.ok(accepts(newRun(), { writes: true }))
    assert.ok(!accepts(newRun(), { writes: false }))
  })

  it('reports a replica that stops during the wait', () => {
    assert.ok(!accepts(undefined, { writes: false }))
  })
})
