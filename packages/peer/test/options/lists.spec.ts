import assert from 'node:assert/strict'
import { resolveOptions } from '../../src/options/resolve.ts'

const lanOf = (discovery, listen) =>
  resolveOptions({ cluster: 'c', discovery, listen }).discovery.lan
const lists = [
  { seeds: ['10.0.0.1:7400'] },
  { dns: 'orders:7400' },
  { file: 'peers.txt' },
  { resolve: () => [] },
  { kubernetes: { selector: 'app=orders' } },
]

describe('multicast', () => {
  it('is on without a list, also if the list has only empty entries', () => {
    for (const discovery of [undefined, { lagMs: 1 }, { seeds: [''] }, { seeds: [], dns: [] }]) {
      assert.equal(lanOf(discovery), true)
    }
  })

  it('is off beside each kind of list', () => {
    for (const list of lists) assert.equal(lanOf(list), false, Object.keys(list)[0])
  })

  it("stays on beside a list with host: 'lan', or if it is asked for", () => {
    for (const list of lists) {
      assert.equal(lanOf(list, { host: 'lan' }), true)
      assert.equal(lanOf({ ...list, lan: true }), true)
    }
  })
})
