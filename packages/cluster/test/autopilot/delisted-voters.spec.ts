import assert from 'node:assert/strict'
import { DelistedVoters } from '../../src/autopilot/delisted-voters.ts'
import { memberWith, partsWith } from '../builder.ts'

/** When the voter c counts as removed. The list is read every second, and has c until `listedUntil`. */
function removedAt({
  kind = 'external',
  lagMs = 0,
  listedUntil = 0,
  goneSince = 0,
  targetVoters = 5,
}) {
  const self = memberWith('a', {}, { address: 'a:1' })
  const parts = partsWith({ membership: { get: () => self, members: () => [self] } })
  const hint = { id: 'c', address: 'c:1' }
  const delisted = new DelistedVoters(parts, { of: () => hint, all: [hint] }, { kind, lagMs })
  for (let now = 0; now <= 100_000; now += 1_000) {
    const addresses = now < listedUntil ? ['a:1', 'c:1'] : ['a:1']
    delisted.onInput({ type: 'listed', startedAt: now, addresses })
    if (delisted.isRemoved('c', { voters: [{ id: 'c', goneSince }], targetVoters, now })) return now
  }
  return undefined
}

describe('a voter that the list has dropped', () => {
  for (const [facts, at] of [
    [{}, 30_000],
    [{ lagMs: 8_000 }, 38_000],
    [{ lagMs: 8_000, kind: 'fixed' }, 30_000],
    [{ lagMs: 8_000, listedUntil: 5_000 }, 43_000],
    [{ lagMs: 8_000, goneSince: 20_000 }, 58_000],
    [{ goneSince: Number.POSITIVE_INFINITY }, undefined],
    [{ targetVoters: 7 }, undefined],
  ]) {
    it(`is removed ${at ? `after ${at} ms` : 'never'} with ${JSON.stringify(facts)}`, () => {
      assert.equal(removedAt(facts), at)
    })
  }
})
