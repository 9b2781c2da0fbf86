import assert from 'node:assert/strict'
import { lanTiming } from '@quorate/kernel'
import { Listing } from '../../src/auto/listing.ts'

const [own, other] = ['10.0.0.1:7', '10.0.0.2:7']

/** How long this time can seem to a clock that a time service speeds up. */
const slewed = (ms: number) => ms * (1 + 1 / 12)

function listingOf(...addresses: string[]) {
  const listing = new Listing({
    list: { kind: 'external', lagMs: 2_000, cacheMs: 32_000 },
    address: own,
    timing: lanTiming,
    ownTimeoutMs: 5_000,
    maxTimeoutMs: () => 5_000,
  })
  const read = (now: number, ...listed: string[]) =>
    listing.onReading({ type: 'listed', startedAt: now, addresses: listed, wallMs: 0 }, now)
  read(0, ...addresses)
  return { listing, read }
}

describe('the list of replicas', () => {
  it('settles after the lag if no replica has dropped out', () => {
    assert.equal(listingOf(own).listing.staleUntil([]), slewed(2_000))
  })

  it('settles after the cache time if a silent replica has dropped out', () => {
    const { listing, read } = listingOf(own, other)
    read(1_000, own)
    assert.deepEqual([...listing.absent], [other])
    assert.equal(listing.staleUntil([other]), 1_000 + slewed(32_000))
    assert.equal(listing.staleUntil([]), 1_000 + slewed(2_000))
  })

  it('does not wait for a replica that is known to have ended', () => {
    const { listing, read } = listingOf(own, other)
    listing.onEnded(other, 500)
    read(1_000, own)
    assert.equal(listing.staleUntil([other]), 1_000 + slewed(2_000))
  })

  it('remembers a dead member that it never showed, until a reading outlasts the cache', () => {
    const { listing, read } = listingOf(own)
    listing.onMissing(other, 1_000)
    read(44_000, own)
    assert.deepEqual([...listing.absent], [other])
    read(46_000, own)
    assert.deepEqual([...listing.absent], [])
  })

  it('ignores a reading that began before the latest one', () => {
    const { listing, read } = listingOf(own)
    read(2_000, own, other)
    listing.onReading({ type: 'listed', startedAt: 1_000, addresses: [], wallMs: 0 }, 2_500)
    assert.deepEqual([...listing.addresses], [own, other])
  })
})
