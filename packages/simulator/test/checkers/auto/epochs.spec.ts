import assert from 'node:assert/strict'
import { Epochs } from '../../../src/checkers/auto/epochs.ts'

function leaderOf(clusterId) {
  const state = { leading: { isReady: true }, tree: { revision: 0 } }
  return { name: clusterId, host: { isLeader: true, cluster: { clusterId, state, watches: {} } } }
}

/**
 * A dropped cluster gives a higher token than its replacement, and then `end` happens to it. Returns
 * whether A2 reports the replacement's next token, which comes when no stated limit applies.
 */
function isReported({ isWithinLimit, end }) {
  const [dropped, replacement] = [leaderOf('dropped'), leaderOf('replacement')]
  const running = new Set([dropped, replacement])
  const reports = []
  const simulation = { runs: () => [...running], report: (_, text) => reports.push(text) }
  let applies = isWithinLimit
  const epochs = new Epochs(simulation, {}, { allows: () => applies, excuses: () => applies })
  const grant = (run, epoch) => {
    const { state, watches, clusterId } = run.host.cluster
    const configuration = { foundingId: clusterId, epoch, voters: [] }
    if (state.tree.revision++ === 0) epochs.onNotice(run, { type: 'configuration', configuration })
    watches.cursor = { epoch }
    epochs.onStep(run)
  }
  grant(dropped, 1_000)
  grant(replacement, 2_000)
  grant(dropped, 3_000)
  if (end === 'meeting') epochs.onNotice(dropped, { type: 'abandoned' })
  if (end !== 'none') running.delete(dropped)
  applies = false
  assert.deepEqual(reports, [])
  grant(replacement, 2_000)
  return reports.length > 0
}

describe('the checker of A2', () => {
  it('expects no cluster to know the tokens of one that ran beside it within a limit, and died', () => {
    assert.ok(!isReported({ isWithinLimit: true, end: 'death' }))
  })

  it('expects higher tokens if the other cluster still runs, or the two have met', () => {
    assert.ok(isReported({ isWithinLimit: true, end: 'none' }))
    assert.ok(isReported({ isWithinLimit: true, end: 'meeting' }))
  })

  it('expects higher tokens if no stated limit let the other cluster give its own', () => {
    assert.ok(isReported({ isWithinLimit: false, end: 'death' }))
  })
})
