import assert from 'node:assert/strict'
import {
  datacenterTiming,
  economyTiming,
  lanTiming,
  leaseMsAt,
  localTiming,
  longestLeaseMs,
  safeShareMs,
  wanTiming,
} from '../src/index.ts'

/** By default, chrony corrects a clock at this speed. */
const slew = 1 / 12
const presets = [localTiming, datacenterTiming, lanTiming, economyTiming, wanTiming]

/** Whether a slow clock counts `heldMs` before a fast one counts `grantedMs`. */
const endsFirst = (heldMs: number, grantedMs: number, error: number) =>
  heldMs / (1 - error) <= grantedMs / (1 + error) + 1e-9

describe('timing', () => {
  it('a lease ends before the election timeout while chrony corrects both clocks', () => {
    for (const timing of presets) {
      const { leaseMs, electionTimeoutMs, driftBound } = timing
      assert.ok(leaseMs <= longestLeaseMs(electionTimeoutMs, driftBound))
      assert.ok(endsFirst(leaseMsAt(timing), electionTimeoutMs, slew))
      assert.ok(endsFirst(leaseMsAt(timing, 3 * electionTimeoutMs), 3 * electionTimeoutMs, slew))
    }
    assert.deepEqual(
      presets.map((timing) => leaseMsAt(timing)),
      [99, 207, 331, 1_326, 2_073],
    )
  })

  it('a lease is no longer than the timing says, unless the election timeout has grown', () => {
    assert.equal(leaseMsAt({ ...lanTiming, leaseMs: 200 }), 200)
    assert.equal(leaseMsAt({ ...lanTiming, leaseMs: 200 }, 1_000), 829)
  })

  it("a holder's share ends before the granter's own time, with a slew or a greater drift", () => {
    for (const driftBound of [0, 0.02, 0.2])
      assert.ok(endsFirst(safeShareMs(5_000, driftBound), 5_000, Math.max(slew, driftBound)))
  })
})
