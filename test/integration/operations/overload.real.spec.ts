/** A short version of `npm run soak:overload`, without its ten minutes or any timing checks. */
import assert from 'node:assert/strict'
import { Overload } from '@quorate/test-support/trials/overload'

/** A peer's limit on pending reads and on unsent writes, and the most that it may accept in all. */
const maxWaiting = 16_384
const maxSent = 1_024
const asked = 20_000

describe('more load than a cluster can take', function () {
  this.timeout(120_000)

  it('is rejected, and every accepted request completes', async () => {
    const overload = new Overload({ peers: 3, storage: 'memory' })
    try {
      await overload.start()
      for (const [kind, max] of [
        ['write', maxWaiting + maxSent],
        ['read', maxWaiting],
      ] as const) {
        const { accepted, refused, completed, failures } = await overload.burst(0, kind, asked)
        assert.ok(accepted >= maxWaiting && accepted <= max, `${accepted} of ${kind}`)
        assert.equal(refused, asked - accepted, kind)
        assert.deepEqual([completed, failures], [accepted, []], kind)
      }
    } finally {
      await overload.remove()
    }
  })
})
