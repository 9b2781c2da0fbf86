import assert from 'node:assert/strict'
import { GossipRounds } from '../../src/gossip/gossip-rounds.ts'

describe('GossipRounds', () => {
  /** Returns the pauses between rounds while updates are always queued. */
  function pauses(rounds: GossipRounds, count: number, from: number): number[] {
    const found: number[] = []
    for (let now = from; found.length < count; now = rounds.deadline) {
      assert.ok(rounds.start(1, now))
      found.push(rounds.deadline - now)
    }
    return found
  }

  it('sends one update at full speed, and slows down under continuous updates', () => {
    const rounds = new GossipRounds({ gossipIntervalMs: 20 }, 0)
    const found = pauses(rounds, 100, 0)
    assert.deepEqual(new Set(found.slice(0, 10)), new Set([20]))
    assert.deepEqual(
      [found[10], found[20], found[30], found[40], found[99]],
      [40, 60, 80, 100, 100],
    )
  })

  it('returns to full speed after a quiet period', () => {
    const rounds = new GossipRounds({ gossipIntervalMs: 20 }, 0)
    pauses(rounds, 50, 0)
    assert.equal(rounds.start(1, rounds.deadline - 1), false, 'not due yet')
    assert.equal(rounds.start(0, rounds.deadline), false, 'nothing to send')
    assert.equal(pauses(rounds, 1, rounds.deadline)[0], 20)
  })
})
