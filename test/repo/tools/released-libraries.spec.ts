import assert from 'node:assert/strict'
import { needsReleasedLibraries } from '@quorate/tools/releases/libraries'

describe('the libraries of a release', () => {
  it('are needed by a test that runs a release', () => {
    assert.ok(needsReleasedLibraries('test/integration/upgrades/rolling-upgrade.real.spec.ts'))
  })

  it('are not needed by a test that opens stored data', () => {
    assert.ok(!needsReleasedLibraries('test/integration/upgrades/stored-data.real.spec.ts'))
  })
})
