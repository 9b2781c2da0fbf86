import assert from 'node:assert/strict'
import { DrainWait } from '../../src/shutdown/drain-wait.ts'
import type { Tags } from '../../src/wire/tags.ts'
import { memberWith, partsWith } from '../builder.ts'

/** The wait of voter a, while the voters b and c have sessions and these tags. */
function waitBeside(others: Record<'b' | 'c', Partial<Tags>>): DrainWait {
  const usual = { clusterId: 'f'.repeat(32) }
  const members = Object.entries({ a: {}, ...others }).map(([id, tags]) =>
    memberWith(id, { ...usual, ...tags }),
  )
  const voters = ['a', 'b', 'c']
  const parts = {
    localStatus: usual,
    membership: { members: () => members, get: (id: string) => members[voters.indexOf(id)] },
    connections: { isOpen: () => true },
    state: {
      committedVoters: voters,
      configuration: { voters },
      sessions: { of: (id: string) => (id === 'a' ? undefined : {}) },
    },
  }
  return new DrainWait(partsWith(parts), 20_000)
}

describe('a stopping voter beside a draining one', () => {
  const c = { isDraining: true }

  it('leaves if the third voter stays', () => {
    assert.equal(waitBeside({ b: {}, c }).neededUntil(0), undefined)
  })

  it('stays if the third voter cannot write', () => {
    const b = { isFull: true }
    assert.equal(waitBeside({ b, c }).neededUntil(0), 20_000)
    assert.equal(waitBeside({ b, c }).neededUntil(20_000), undefined)
    assert.equal(waitBeside({ b, c: {} }).neededUntil(0), undefined, 'no peer drains')
  })

  it('ignores a drain in another cluster of the same name', () => {
    const other = { ...c, clusterId: 'e'.repeat(32) }
    assert.equal(waitBeside({ b: { isFull: true }, c: other }).neededUntil(0), undefined)
  })
})
