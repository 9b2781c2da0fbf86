import assert from 'node:assert/strict'
import { mock } from 'node:test'
import type { Peer } from '../../src/peer.ts'
import { drainThenStop } from '../../src/process/drain-then-stop.ts'
import { exitDelay } from '../../src/process/exit-delay.ts'

/** For how long a stop with a deadline of 1 s may postpone the exit. */
async function limitMs(isForGood?: () => Promise<boolean>, more = {}): Promise<number | undefined> {
  const done = async () => {}
  const jobs = {
    draining: { reason: new Error() },
    beforeStop: new Set(),
    beginOtherWork: () => done,
  }
  const peer = { drain: done, stop: done, jobs }
  const options = { drainMs: 1_000, delayExit: true, ...more }
  const hold = mock.method(exitDelay, 'hold', (_limitMs: number) => () => {})
  try {
    await drainThenStop(peer as unknown as Peer, options, done(), isForGood)
    return hold.mock.calls[0]?.arguments[0]
  } finally {
    hold.mock.restore()
  }
}

describe('the limit of delayExit', () => {
  it("is 35 s after the drain's deadline", async () => {
    assert.equal(await limitMs(), 36_000)
  })

  it('includes the time of afterDrain', async () => {
    assert.equal(await limitMs(undefined, { afterDrain: [() => {}] }), 41_000)
  })

  it('includes the time in which a pod reads its StatefulSet', async () => {
    assert.equal(await limitMs(async () => false), 41_000)
  })
})
