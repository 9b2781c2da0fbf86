/** OpenStack's coordination library, with the tests that Debian ships. */

import assert from 'node:assert/strict'
import { Cluster } from './support/cluster.ts'
import { requirePackages } from './support/packages.ts'
import { pytest } from './support/programs.ts'

before(requirePackages)

describe("tooz's coordination tests", function () {
  this.timeout(600_000)
  const cluster = Cluster.forSuite()

  it('67 of 67 pass', async () => {
    const TOOZ_TEST_URL = `kazoo://${cluster.addresses[0]}?timeout=5`
    // The test that is left out would connect to a host that is not ours.
    const report = await pytest('tooz.tests.test_coordination', ['-k', 'not bad_host'], {
      TOOZ_TEST_URL,
    })
    assert.match(report, /^67 passed, 8 skipped/m)
  })
})
