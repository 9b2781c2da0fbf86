import assert from 'node:assert/strict'
import { SurvivorRule } from '../../src/lan/survivor.ts'

describe('the rule for survivors', () => {
  it('leaves automatic clusters to their own rules', () => {
    const parts = { state: { configuration: { foundingId: 'own' } } }
    const rule = new SurvivorRule(parts as never, {} as never, {} as never)
    const asks = (epoch) => rule.asks({} as never, { clusterId: 'other', epoch } as never)
    assert.deepEqual([1, 2, Date.UTC(2026, 0)].map(asks), [false, true, false])
  })
})
