import assert from 'node:assert/strict'
import { lanTiming } from '@quorate/kernel'
import { KeptBroadcasts } from '../../src/messages/kept-broadcasts.ts'

/** 320 broadcasts that take 1 MiB each, while a member needs all of them. */
function filled() {
  const kept = new KeptBroadcasts(lanTiming)
  const batch = { to: undefined, bytes: new Uint8Array(2 ** 20 - 256), requests: [] }
  for (let i = 0; i < 320; i++) {
    kept.add(batch, 0)
    kept.trim(1, 0)
  }
  return (neededFrom, now) => {
    kept.trim(neededFrom, now)
    return kept.count - kept.dropped.count
  }
}

describe('the kept broadcasts', () => {
  it('take at most 32 MiB, for at most two minutes', () => {
    const keptAfter = filled()
    assert.deepEqual([keptAfter(1, 0), keptAfter(1, 120_000), keptAfter(1, 120_001)], [32, 32, 0])
  })

  it('shrink to what a member needs, and then to the recent ones', () => {
    const keptAfter = filled()
    const counts = [keptAfter(311, 0), keptAfter(Infinity, 0), keptAfter(Infinity, 5_001)]
    assert.deepEqual(counts, [10, 4, 0])
  })
})
