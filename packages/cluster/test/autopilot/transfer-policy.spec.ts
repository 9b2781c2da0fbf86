import assert from 'node:assert/strict'
import type { TransferOutcome } from '@quorate/election'
import { type Fitness, TransferPolicy } from '../../src/autopilot/transfer-policy.ts'

const timing = { electionTimeoutMs: 400, roundMs: 30 }
const fit: Fitness = { isReachable: true, lag: 3 }
/** Leadership that lasts this long does not count as a failure. */
const steadyMs = 4_000

function leader(priorities: Record<string, number>, fitness: Record<string, Fitness> = {}) {
  const fitnessOf = (peer: string): Fitness => fitness[peer] ?? fit
  const policy = new TransferPolicy({ id: 'me', timing, fitnessOf })
  policy.learn(new Map(Object.entries(priorities)))
  return policy
}

function leads(policy: TransferPolicy, peer: string | undefined, now: number): void {
  policy.onElection([{ type: 'leader', leader: peer, term: 1 }], now)
}

function transferred(policy: TransferPolicy, outcome: TransferOutcome, now: number): void {
  policy.onElection([{ type: 'transfer', target: 'a', outcome }], now)
}

describe('transfer policy', () => {
  it('proposes the voter with the highest priority, and breaks ties by the smallest lag', () => {
    const fitness = { b: { isReachable: true, lag: 1 } }
    assert.equal(leader({ me: 0, a: 2, b: 2, c: 1 }, fitness).next(0, true), 'b')
  })

  it('proposes no voter of equal or lower priority', () => {
    const policy = leader({ me: 1, a: 1, b: 0, c: -3 })
    assert.equal(policy.next(0, true), undefined)
    assert.equal(policy.deadline(), undefined, 'no further check is scheduled')
  })

  it('a leader with a negative priority transfers to any higher one', () => {
    assert.equal(leader({ me: -1, a: 0, b: -2 }).next(0, true), 'a')
  })

  it('proposes no voter that is unreachable, or whose log is far behind or unknown', () => {
    for (const a of [
      { isReachable: false, lag: 0 },
      { isReachable: true, lag: 2_000 },
      { isReachable: true, lag: undefined },
    ]) {
      assert.equal(leader({ me: 0, a: 1 }, { a }).next(0, true), undefined)
    }
  })

  it('leads for twenty syncs of a voter with a slow disk before it proposes that voter', () => {
    const policy = leader({ me: 0, a: 1 }, { a: { ...fit, slowSyncMs: 500 } })
    assert.equal(policy.next(1_000, true), undefined)
    assert.equal(policy.next(10_800, true), undefined)
    assert.equal(policy.next(11_000, true), 'a')
    policy.next(11_500, false)
    assert.equal(policy.next(12_000, true), undefined, 'it waits again when it is elected again')
    assert.equal(policy.next(22_000, true), 'a')
  })

  it('waits at most 100 s for a voter with a slow disk', () => {
    const policy = leader({ me: 0, a: 1 }, { a: { ...fit, slowSyncMs: 600_000 } })
    assert.equal(policy.next(0, true), undefined)
    assert.equal(policy.next(100_000, true), 'a')
  })

  it('does not wait for a slow disk if it is stopping or cannot write', () => {
    const policy = leader({ me: 0, a: 0 }, { a: { ...fit, slowSyncMs: 500 } })
    assert.equal(policy.transferee(0), 'a')
    policy.next(0, true, true)
    assert.equal(policy.next(120, true, true), 'a')
  })

  it('proposes only at the leader, which checks every four rounds', () => {
    const fitness: Record<string, Fitness> = { a: { isReachable: false, lag: 0 } }
    const policy = leader({ me: 0, a: 1 }, fitness)
    assert.equal(policy.next(0, false), undefined)
    assert.equal(policy.next(10, true), undefined)
    assert.equal(policy.deadline(), 130)
    fitness.a = fit
    assert.equal(policy.next(129, true), undefined)
    assert.equal(policy.next(130, true), 'a')
  })

  it('backs off from a target that never led, however long the failed election took', () => {
    const policy = leader({ me: 0, a: 1 })
    leads(policy, 'me', 0)
    transferred(policy, 'handed-over', 0)
    leads(policy, 'me', 3 * steadyMs)
    assert.equal(policy.next(3 * steadyMs, true), undefined)
    assert.equal(policy.next(5 * steadyMs, true), 'a')
  })

  it('backs off exponentially from a voter that lost leadership early, and resets after a stable term', () => {
    const policy = leader({ me: 0, a: 1 })
    const restsUntil = (from: number): number => {
      let now = from
      while (policy.next(now, true) === undefined) now = policy.deadline() ?? Number.NaN
      return now
    }
    let now = 0
    const rests: number[] = []
    for (let i = 0; i < 3; i++) {
      leads(policy, 'me', now)
      leads(policy, 'a', now + 10)
      leads(policy, undefined, now + 500)
      leads(policy, 'me', now + 900)
      const until = restsUntil(now + 900)
      rests.push(Math.floor((until - now - 900) / steadyMs))
      now = until
    }
    assert.deepEqual(rests, [2, 4, 8])
    leads(policy, 'a', now)
    leads(policy, 'me', now + steadyMs)
    assert.equal(policy.next(now + steadyMs + 200, true), 'a')
  })

  it('counts a transfer as failed if the target cannot take over or another voter wins', () => {
    const failed = leader({ me: 0, a: 1 })
    transferred(failed, 'unreachable', 0)
    assert.equal(failed.next(10, true), undefined)
    const lost = leader({ me: 0, a: 1 })
    leads(lost, 'me', 0)
    transferred(lost, 'handed-over', steadyMs)
    leads(lost, 'me', steadyMs + 100)
    assert.equal(lost.next(steadyMs + 100, true), undefined)
    const taken = leader({ me: 0, a: 1 })
    leads(taken, 'me', 0)
    transferred(taken, 'handed-over', steadyMs)
    leads(taken, 'a', steadyMs + 20)
    leads(taken, 'me', 3 * steadyMs)
    assert.equal(taken.next(3 * steadyMs, true), 'a')
  })

  it('finds a target for shutdown regardless of priorities', () => {
    assert.equal(leader({ me: 5, a: -1, b: 0 }).transferee(0), 'b')
    assert.equal(leader({ me: 5 }).transferee(0), undefined)
  })

  it('returns the priorities that changed', () => {
    const policy = leader({ me: 0, a: 1 })
    const news = policy.learn(
      new Map([
        ['a', 2],
        ['me', 0],
        ['b', 0],
      ]),
    )
    assert.deepEqual(news, [['a', 2]])
    assert.deepEqual(policy.learn(new Map([['a', 0]])), [['a', 0]])
  })
})
