import assert from 'node:assert/strict'
import { setImmediate } from 'node:timers/promises'
import type { PeerReport } from '@quorate/cluster'
import { realTime } from '../../src/async/real-time.ts'
import { pollClocks } from '../../src/clocks/clock-poll.ts'
import { MajorityClock } from '../../src/clocks/majority-clock.ts'

const dayMs = 86_400_000

/** A number is the error of that voter's clock. */
type Voter = number | 'no-answer'

function setUp(voters: Voter[]) {
  const world = { now: 0, errorMs: 0, polls: 0, roundTripMs: 0, voters, quorum: Promise.resolve() }
  const warnings: string[] = []
  const ask = async (id: string) => {
    const voter = world.voters[Number(id)]
    if (typeof voter !== 'number') return { report: undefined, reason: voter } as PeerReport
    const { roundTripMs, errorMs } = world
    return {
      peer: { name: `p${id}` },
      report: {},
      roundTripMs,
      clockOffsetMs: voter - errorMs,
    } as PeerReport
  }
  const clock = new MajorityClock({
    time: realTime,
    clock: {
      now: () => world.now,
      wall: () => world.now + world.errorMs,
      setTimer(at, callback) {
        world.now = at
        callback()
        return () => {}
      },
      soon() {},
    },
    poll() {
      world.polls++
      return pollClocks(Object.keys(world.voters), ask)
    },
    untilQuorum: () => world.quorum,
    warn: (text) => warnings.push(text),
  })
  return { world, clock, warnings, errorMs: () => clock.now() - world.now }
}

describe("the majority's clock", () => {
  for (const [voters, ownMs, expectedMs] of [
    [[0, 0, 0], 1_000, 1_000],
    [[0, 0, 0], 1_001, 0],
    [[-3_000, 4_000, dayMs], dayMs, 4_000],
    [[dayMs, dayMs, 0, 0, 0], dayMs, 0],
    [[0, 0, 'no-answer'], dayMs, 0],
    [[0, 'no-answer', 'no-answer'], dayMs, dayMs],
  ] as [Voter[], number, number][]) {
    it(`is off by ${expectedMs} ms with voters at ${voters} and its own clock at ${ownMs}`, async () => {
      const { world, clock, errorMs, warnings } = setUp(voters)
      world.errorMs = ownMs
      await clock.confirm()
      const isWrong = expectedMs !== ownMs
      assert.deepEqual([errorMs(), clock.isOwnWrong], [expectedMs, isWrong])
      assert.equal(warnings.length, Number(isWrong))
    })
  }

  for (const voters of [
    [0, dayMs],
    [0, dayMs, 'no-answer'],
  ] as Voter[][]) {
    it(`keeps its own clock with voters at ${voters}, and warns with both clocks`, async () => {
      const { world, clock, errorMs, warnings } = setUp(voters)
      world.errorMs = dayMs
      await clock.confirm()
      assert.deepEqual([errorMs(), clock.isOwnWrong, warnings.length], [dayMs, false, 1])
      assert.match(warnings.join(), /p0 has 1970-01-01T.* p1 has 1970-01-02T.* uses 1970-01-02T/)
    })
  }

  it('warns again about two clocks only after a majority has agreed', async () => {
    const { world, clock, warnings } = setUp([])
    const counts = []
    for (const third of ['no-answer', 'no-answer', 0, 'no-answer']) {
      Object.assign(world, { now: world.now + 11_000, voters: [0, dayMs, third] })
      await clock.confirm()
      counts.push(warnings.length)
    }
    assert.deepEqual(counts, [1, 1, 1, 2])
  })

  it('does not take slow answers for a disagreement', async () => {
    const { world, clock, warnings } = setUp([-700, 700, 'no-answer'])
    world.roundTripMs = 900
    await clock.confirm()
    assert.deepEqual(warnings, [])
  })

  it('ignores a jump at its first reading, and follows it once the voters agree', async () => {
    const { world, clock, errorMs } = setUp([0, 0, 0])
    await clock.confirm()
    Object.assign(world, { errorMs: dayMs, voters: [dayMs, dayMs, dayMs] })
    assert.equal(errorMs(), 0)
    await setImmediate()
    assert.equal(errorMs(), dayMs)
  })

  it('asks again if its own clock jumps during a poll', async () => {
    const { world, clock, errorMs } = setUp([0, 0, 0])
    const confirming = clock.confirm()
    world.errorMs = dayMs
    await confirming
    assert.deepEqual([errorMs(), world.polls, clock.isOwnWrong], [0, 2, true])
  })

  it('asks only when a caller acts on an old comparison, and once for all callers', async () => {
    const { world, clock } = setUp([0, 0, 0])
    clock.now()
    assert.equal(world.polls, 0)
    await Promise.all([clock.settle(), clock.confirm()])
    world.now += 10_000
    assert.equal(clock.confirm(), undefined)
    world.now += dayMs
    clock.now()
    assert.deepEqual([clock.settle(), world.polls], [undefined, 1])
    await clock.confirm()
    assert.equal(world.polls, 2)
  })

  it('waits for a quorum rather than trust its own clock, and corrects earlier stamps', async () => {
    const { world, clock } = setUp([dayMs, 'no-answer', 'no-answer'])
    const quorum = Promise.withResolvers<void>()
    Object.assign(world, { errorMs: dayMs, quorum: quorum.promise })
    const stamp = clock.stamp()
    const confirming = clock.confirm()
    await setImmediate()
    Object.assign(world, { now: 60_000, voters: [dayMs, 0, 0] })
    quorum.resolve()
    await confirming
    assert.equal(stamp(), 0)
  })
})
