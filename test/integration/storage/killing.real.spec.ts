import assert from 'node:assert/strict'
import { Killing } from '@quorate/test-support/trials/killing'

describe('kill -9 at random instants', function () {
  this.timeout(600_000)

  it('loses no acknowledged write and restores no deleted key (5 trials)', async () => {
    const killing = new Killing()
    try {
      const { kills, acknowledged, keysChecked } = await killing.run(5)
      assert.ok(kills > 5 && acknowledged > 100 && keysChecked > 100)
    } finally {
      await killing.remove()
    }
  })
})
