import assert from 'node:assert/strict'
import { QuorateError } from '@quorate/kernel'
import { keepTransferring } from '../../src/connection/transfer.ts'
import { withDeadline } from '../../src/deadline.ts'
import { exitCodes, Failure } from '../../src/failure.ts'

/** Each attempt fails for the next of `reasons`, and succeeds after the last. */
function transfer(reasons, { ms = 20_000, isRunning = true } = {}) {
  const { signal } = new AbortController()
  const reason = () => new Failure(exitCodes.unavailable, 'too late')
  const context = {
    signal,
    ask: (_, request) => withDeadline({ ms, signal, reason }, (signal) => request({ signal })),
  }
  const peer = {
    async transferLeadership() {
      const reason = reasons.shift()
      if (reason) throw new QuorateError('ERR_QUORATE_TRANSFER_FAILED', reason, { reason })
    },
  }
  return keepTransferring(context, peer, 'b', () => isRunning)
}

describe('the attempts of quorate transfer', () => {
  it('go on until one succeeds', async () => {
    const reasons = ['unreachable', 'behind', 'interrupted']
    await transfer(reasons)
    assert.deepEqual(reasons, [])
  })

  it('end at the timeout, with the reason of the last one', async () => {
    await assert.rejects(transfer(Array(100).fill('behind'), { ms: 400 }), /behind/)
  })

  it('end at once if the target is no voter, or does not run', async () => {
    await assert.rejects(transfer(['not-a-voter']), /not-a-voter/)
    await assert.rejects(transfer(['unreachable'], { isRunning: false }), /unreachable/)
  })
})
