import assert from 'node:assert/strict'
import { Links } from '../../src/connections/links.ts'
import { memberWith } from '../builder.ts'

describe('a spare link of a busy peer', () => {
  it('is dialled only once a request needs it', () => {
    const links = new Links({
      memberOf: memberWith,
      bootOf: () => 0,
      urgencyOf: () => 'spare',
      isBusy: () => true,
    })
    assert.deepEqual([...links.want(new Set(['b']), 0), ...links.demand('b', 0)], [])
    assert.deepEqual(
      links.demand('b', 0, 'needed').map(({ type }) => type),
      ['connect'],
    )
  })
})
