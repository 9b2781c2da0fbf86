import assert from 'node:assert/strict'
import { lanTiming } from '@quorate/kernel'
import { Listing } from '../../src/auto/listing.ts'

function readAtZero(kind: 'fixed' | 'external', clusterTimeoutMs = 5_000) {
  const address = '10.0.0.1:7'
  const timeouts = { ownTimeoutMs: 5_000, maxTimeoutMs: () => clusterTimeoutMs }
  const listing = new Listing({ kind, lagMs: 0, address, timing: lanTiming, ...timeouts })
  listing.onReading({ type: 'listed', startedAt: 0, addresses: [address], wallMs: 0 }, 0)
  return listing
}

describe("a leader's grant to a peer that is not a replica", () => {
  it('ends with its lease, and is refused near the end', () => {
    const listing = readAtZero('external')
    assert.equal(listing.maxGrantMs(1_000), listing.confirmedUntil - 1_000)
    assert.equal(listing.maxGrantMs(listing.confirmedUntil - 500), 0)
  })

  it("stays within the options' session timeout after the cluster's was raised", () => {
    assert.equal(readAtZero('fixed', 60_000).maxGrantMs(1_000), 5_000)
  })
})
