import assert from 'node:assert/strict'
import { firstRevision } from '../../src/settings/first-revision.ts'
import { memberWith } from '../builder.ts'

describe('the first revision of a cluster in memory', () => {
  const wallMs = 1_800_000_000_000
  const of = (release) => memberWith('b', { release })

  it('rises faster than a cluster writes', () => {
    const rise = firstRevision(wallMs + 1_000, [of('0.11.0')]) - firstRevision(wallMs, [])
    assert.equal(rise, 2_048_000)
  })

  it('fits a token, whatever the clock shows', () => {
    assert.equal(firstRevision(0, []), 2 ** 49)
    assert.equal(firstRevision(10 * wallMs, []), 2 ** 52)
  })

  it('is 0 beside an initial voter that may ignore it', () => {
    for (const other of [of('0.10.0'), of(undefined), undefined])
      assert.equal(firstRevision(wallMs, [of('0.11.0'), other]), 0)
  })
})
