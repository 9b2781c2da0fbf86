/** The tests that Debian ships with kazoo. `kazoo/external_servers.py` says which of them apply. */

import assert from 'node:assert/strict'
import { fileURLToPath } from 'node:url'
import { Cluster } from './support/cluster.ts'
import { requirePackages } from './support/packages.ts'
import { pytest } from './support/programs.ts'

before(requirePackages)

describe("kazoo's own tests", function () {
  this.timeout(600_000)
  const cluster = Cluster.forSuite()

  it('228 of 228 pass against three peers', async () => {
    const PYTHONPATH = fileURLToPath(new URL('kazoo', import.meta.url))
    const args = ['-p', 'external_servers', `--servers=${cluster.addresses.join()}`]
    assert.match(await pytest('kazoo.tests', args, { PYTHONPATH }), /^228 passed, \d+ deselected/m)
  })
})
