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

  function afterFailedDial() {
    const links = new Links({
      memberOf: memberWith,
      bootOf: () => 0,
      urgencyOf: () => 'spare',
      isBusy: () => true,
    })
    links.want(new Set(['b']), 0)
    const [{ address }] = links.demand('b', 0, 'needed')
    links.on({ type: 'link-failed', peer: 'b', address }, 1)
    return links
  }

  it('stays needed when another frame demands it', () => {
    const links = afterFailedDial()
    links.demand('b', 2)
    assert.deepEqual(
      links.tick(1_000).map(({ type }) => type),
      ['connect'],
    )
  })

  it('is spare again when no request has needed it for a while', () => {
    const links = afterFailedDial()
    assert.deepEqual(links.tick(60_000), [])
    assert.equal(links.deadline(), undefined)
  })
})
