import assert from 'node:assert/strict'
import { lanTiming } from '@quorate/kernel'
import { LanSearch } from '../../src/lan/lan-search.ts'
import { decodeTags, encodeTags } from '../../src/wire/tags.ts'

function member(tags: object, status = 'alive') {
  const all = { ...decodeTags(new Uint8Array(0)), clusterId: 'c0'.repeat(16), ...tags }
  return { id: 'other', status, tags: encodeTags(all) }
}

/** The search of `b` with `expect: 1`, after this many intervals. */
function searched(intervals = 25, address = '192.168.1.7:7400') {
  const search = new LanSearch('b', lanTiming, false, address)
  search.restart(0)
  for (let i = 0; i < intervals; i++) search.tick(search.deadline)
  return search
}

describe('the search before a first start on a LAN', () => {
  it('lets the waiting peers bootstrap after a safety period', () => {
    assert.deepEqual(searched(24).choose(['b', 'c'], []), [])
    assert.deepEqual(searched().choose(['b', 'c'], []), ['b', 'c'])
  })

  it('lasts a minute on a link-local address', () => {
    assert.deepEqual(searched(299, '169.254.7.7:7400').choose(['b'], []), [])
    assert.deepEqual(searched(300, '169.254.7.7:7400').choose(['b'], []), ['b'])
  })

  it('starts no second cluster beside one on disks, even after its members have gone', () => {
    const search = searched()
    assert.deepEqual(search.choose(['b'], [member({ isDurable: true })]), [])
    assert.deepEqual(search.choose(['b'], []), [])
  })

  it('waits for a cluster in memory only while it runs', () => {
    const search = searched()
    assert.deepEqual(search.choose(['b'], [member({})]), [])
    assert.deepEqual(search.choose(['b'], [member({}, 'dead')]), ['b'])
  })

  it('forgets a cluster that a learner with a disk reports as lost', () => {
    const search = searched()
    search.choose(['b'], [member({ isDurable: true })])
    assert.deepEqual(search.choose(['b'], [member({ isDurable: true, isLost: true })]), ['b'])
  })
})
