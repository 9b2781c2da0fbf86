import assert from 'node:assert/strict'
import { lanTiming, type Timing, wanTiming } from '@quorate/kernel'
import { type Feature, features } from '@quorate/replicated-state'
import { ProbeSavings } from '../../src/connections/probe-savings.ts'
import { featureBits } from '../../src/members/feature-support.ts'
import { memberWith, partsWith } from '../builder.ts'

const configuration = { voters: ['a', 'b', 'c'] }

/** The component at peer `a`, and the inputs that it gives to membership. */
function savingsOf(parts: object, timing: Timing = lanTiming) {
  const inputs: unknown[] = []
  const context = { to: (_: string, input: unknown) => inputs.push(input) }
  const all = { timing, state: { configuration }, context, ...parts }
  return { savings: new ProbeSavings(partsWith(all)), inputs }
}

/** Whether a frame replaces the probe of `next`, at a follower of `b`. */
function vouches(
  from: string,
  next: string,
  { missed = 0, supported = features as readonly Feature[] } = {},
): boolean {
  const membership = {
    skippableProbe: () => next,
    missedDatagramProbes: () => missed,
    get: (id) => memberWith(id, { featureBits: featureBits(supported) }),
  }
  const { savings, inputs } = savingsOf({ membership, election: { leader: 'b' } })
  savings.onFrame(from, 0)
  if (inputs.length > 0) assert.deepEqual(inputs, [{ type: 'vouched', peer: next }])
  return inputs.length > 0
}

/** When a peer that leads from time 0 asks for probes, if `c` has never answered it. */
function probeTimes(timing: Timing, untilMs: number): number[] {
  const election: { leaderLease?: object } = {}
  const { savings, inputs } = savingsOf({ election }, timing)
  savings.work(0)
  election.leaderLease = { silentMs: (peer: string) => (peer === 'b' ? timing.beatMs : Infinity) }
  const times: number[] = []
  for (let now = 0; now <= untilMs; now += timing.beatMs) {
    savings.work(now)
    for (const input of inputs.splice(0)) {
      assert.deepEqual(input, { type: 'silent', peer: 'c' })
      times.push(now)
    }
  }
  return times
}

describe('a frame', () => {
  const ofEarlierRelease = features.slice(0, features.indexOf('zookeeper-2') + 1)

  it('replaces the probe of its sender, whatever its role or release', () => {
    assert.ok(vouches('learner', 'learner'))
    assert.ok(vouches('b', 'b', { supported: ofEarlierRelease }))
  })

  it('from the leader replaces the probe of another voter, but not of a learner', () => {
    assert.ok(vouches('b', 'c'))
    assert.ok(!vouches('b', 'learner'))
  })

  it('from a follower replaces no probe of another member', () => {
    assert.ok(!vouches('c', 'b'))
  })

  it('stands for no other voter if the leader would not report its silence', () => {
    assert.ok(!vouches('b', 'c', { supported: ofEarlierRelease }))
    assert.ok(!vouches('b', 'c', { missed: 1 }))
  })
})

describe('a voter that misses heartbeats', () => {
  it('is probed once in each probe interval, after it has had time to answer a new leader', () => {
    assert.deepEqual(probeTimes(lanTiming, 600), [100, 300, 500])
    assert.deepEqual(probeTimes(wanTiming, 4_000), [1_000, 3_500])
  })
})
