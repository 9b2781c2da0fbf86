import assert from 'node:assert/strict'
import { features } from '@quorate/replicated-state'
import { ofWanted } from '../../src/connections/dial-policy.ts'
import { featureBits } from '../../src/members/feature-support.ts'
import { encodeTags } from '../../src/wire/tags.ts'

/** How urgently a learner of a large group without a leader dials a voter. */
function urgencyOf({ supported = features, isUnmet = true, now = 0 } = {}) {
  const tags = encodeTags({ transport: 'tcp', priority: 0, featureBits: featureBits(supported) })
  const parts = {
    id: 'learner',
    election: { leader: undefined },
    membership: { get: () => ({ status: 'alive', tags }) },
    state: { configuration: { voters: ['voter'] } },
    load: { isLarge: true, sparesFrom: 1_000 },
    localStatus: { clusterId: 'c' },
    silence: { now },
  }
  return ofWanted(parts, 'voter', { hasEnded: false, isUnmet })
}

describe('a learner of a large group without a leader', () => {
  it('waits for an invitation, but only until its turn', () => {
    assert.deepEqual([urgencyOf(), urgencyOf({ now: 1_000 })], ['spare', 'needed'])
  })

  it('dials a voter that it has met', () => {
    assert.equal(urgencyOf({ isUnmet: false }), 'needed')
  })

  it('dials a voter of 0.11.0, which sends no invitation', () => {
    const supported = features.filter((name) => name !== 'token-scale')
    assert.equal(urgencyOf({ supported }), 'needed')
  })
})
