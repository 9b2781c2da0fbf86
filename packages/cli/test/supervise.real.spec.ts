import assert from 'node:assert/strict'
import { supervise } from '../src/supervision/supervise.ts'

/** Shows the supervisor one pair at each look. Returns what was left when it ended the command. */
async function endsAt(...looks: [leftMs: number, sessionTimeoutMs: number][]) {
  let at = -1
  await supervise({
    group: { id: 0, exited: new Promise(() => {}), end: async () => {} },
    watchdog: { killIn: () => {}, isRunning: true },
    held: { isHeld: true, signal: new AbortController().signal },
    remainingMs: () => looks[++at]![0],
    sessionTimeoutMs: () => looks[at]![1],
    graceMs: 1_000,
    endChildren: async () => {},
  })
  return looks[at]![0]
}

describe('A command under a lock', () => {
  it('gets its grace period before the session ends', async () => {
    assert.equal(await endsAt([4_900, 5_000], [1_100, 5_000], [900, 5_000]), 900)
  })

  it('runs on when the session timeout becomes shorter', async () => {
    assert.equal(await endsAt([4_900, 5_000], [900, 1_000], [200, 1_000]), 200)
  })

  it('runs on when the timeout is longer again, but has not been granted yet', async () => {
    assert.equal(await endsAt([4_900, 5_000], [900, 1_000], [800, 5_000], [200, 5_000]), 200)
  })
})
