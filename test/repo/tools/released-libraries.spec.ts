import assert from 'node:assert/strict'
import { needsReleasedLibraries } from '@quorate/tools/releases/libraries'

describe('the libraries of earlier releases', () => {
  it('are needed by a test that runs a release', () => {
    assert.ok(needsReleasedLibraries('test/integration/upgrades/upgrade-from-0.1.0.real.spec.ts'))
  })

  it('are needed by a test that only compiles a release', () => {
    assert.ok(needsReleasedLibraries('test/repo/compatibility/released-types.real.spec.ts'))
  })

  it('are not needed by a test that reads recorded names', () => {
    assert.ok(!needsReleasedLibraries('test/repo/compatibility/released-names.spec.ts'))
  })
})
