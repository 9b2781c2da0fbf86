import assert from 'node:assert/strict'
import { SurvivorRule } from '../../src/lan/survivor.ts'
import { memberWith, partsWith } from '../builder.ts'

describe('the rule for survivors', () => {
  it('leaves automatic clusters to their own rules', () => {
    const parts = partsWith({ state: { configuration: { foundingId: 'own' } } })
    const rule = new SurvivorRule(parts, {}, {})
    const asks = (epoch) => rule.asks(memberWith('b'), { clusterId: 'other', epoch })
    assert.deepEqual([1, 2, Date.UTC(2026, 0)].map(asks), [false, true, false])
  })
})
