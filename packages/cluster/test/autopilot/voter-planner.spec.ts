import assert from 'node:assert/strict'
import { lanTiming } from '@quorate/kernel'
import { VoterPlanner } from '../../src/autopilot/voter-planner.ts'
import type { Voter, VoterPlannerView } from '../../src/autopilot/voter-view.ts'
import { fleetRules } from '../../src/lan/fleet.ts'
import { digestOfId } from '../../src/wire/tags.ts'
import { memberWith, partsWith } from '../builder.ts'

const reviewMs = 4 * lanTiming.heartbeatMs
const { sessionTimeoutMs } = lanTiming
const afterAll = 1_000 * sessionTimeoutMs

interface Shown {
  readonly voters: string
  /** The voters that are missing, have left, or are retiring. */
  readonly missing?: string
  readonly left?: string
  /** Since when these voters are known to be gone. */
  readonly gone?: Readonly<Record<string, number>>
  /** The voters that are missing with crash evidence. */
  readonly crashed?: string
  /** The voters that were heard less recently than the others. */
  readonly silent?: string
  /** The send time of the last heartbeat they acknowledged. @default after all reviews */
  readonly heardAt?: number
  readonly retiring?: string
  /** The voters with disk storage. */
  readonly disks?: string
  /** The voters whose disks are full, and those whose disks hang. */
  readonly full?: string
  readonly hanging?: string
  /** The voters that have been missing for two weeks. */
  readonly overdue?: string
  /** For each learner, the voters that it has never met. */
  readonly unmet?: Readonly<Record<string, string>>
  readonly targetVoters?: number
  readonly learners?: string
  /** How far the learners' logs reach; the commit index is 10. */
  readonly stored?: number
  readonly isFree?: boolean
  /** The log index of each voter's latest session. */
  readonly sessions?: Readonly<Record<string, number>>
}

function view(shown: Shown): VoterPlannerView {
  const {
    voters,
    missing = '',
    left = '',
    crashed = '',
    silent = '',
    retiring = '',
    disks = '',
    full = '',
    hanging = '',
    targetVoters = 5,
    learners = '',
  } = shown
  const asVoter = (id: string): Voter => ({
    id,
    isPresent: ![missing, left, crashed].some((gone) => gone.includes(id)),
    heardAt: shown.heardAt ?? (silent.includes(id) ? afterAll : afterAll + 1),
    isFull: full.includes(id),
    isStoring: !hanging.includes(id),
    isRetiring: retiring.includes(id),
    isDurable: disks.includes(id),
    hasLeft: left.includes(id),
    goneSince: shown.gone?.[id] ?? Number.POSITIVE_INFINITY,
    hasCrashed: crashed.includes(id),
    session: shown.sessions?.[id],
  })
  const stored = shown.stored ?? 10
  return {
    self: 'a',
    voters: [...voters].map(asVoter),
    targetVoters,
    learners: [...learners].map((id) => ({
      id,
      stored,
      heardAt: asVoter(id).heardAt,
    })),
    commitIndex: 10,
    isFree: shown.isFree ?? true,
  }
}

/** The LAN's rules, for devices that all have one IP address. */
function fleet({ overdue = '', unmet = {} }: Shown) {
  const device = (id) => memberWith(id, { unmetVoters: [...(unmet[id] ?? '')].map(digestOfId) })
  const time = { isOverdue: (id: string) => overdue.includes(id) }
  return fleetRules(partsWith({ membership: { get: device } }), time, { of: device, all: [] })
}

/** A planner that has led since time 0 and has reviewed once. */
function leading(shown: Shown): VoterPlanner {
  const isOnLan = 'overdue' in shown || 'unmet' in shown
  const targetVoters = new VoterPlanner({ timing: lanTiming }, isOnLan ? fleet(shown) : undefined)
  targetVoters.onLeadership(1, 0)
  targetVoters.review(view(shown), reviewMs)
  return targetVoters
}

function next(shown: Shown, at = 2 * reviewMs, targetVoters = leading(shown)): string | undefined {
  return targetVoters.review(view(shown), at)?.join('')
}

describe('voter planner', () => {
  it('grows in pairs, and completes a pair that was started', () => {
    assert.equal(next({ voters: 'a', learners: 'x' }), undefined)
    assert.equal(next({ voters: 'a', learners: 'xyz' }), 'axy', 'one of them may be gone already')
    assert.equal(next({ voters: 'a', learners: 'xy', targetVoters: 2 }), undefined)
    assert.equal(next({ voters: 'ax', learners: 'y' }), 'axy')
    assert.equal(next({ voters: 'axy', learners: 'z' }), undefined)
    assert.equal(next({ voters: 'axy', learners: 'zw' }), 'axyz')
    assert.equal(
      next({ voters: 'axyzw', learners: 'uv' }),
      undefined,
      'the target number is reached',
    )
  })

  it('removes a voter that has been missing for two weeks, down to three', () => {
    const at = reviewMs + sessionTimeoutMs
    const shown = { disks: 'abcde', missing: 'c', overdue: 'c' }
    assert.equal(next({ ...shown, voters: 'abcde', missing: 'ce' }, at), 'abde')
    assert.equal(next({ ...shown, voters: 'abcd' }, at), 'abd')
    assert.equal(next({ ...shown, voters: 'abc' }, afterAll), undefined)
    assert.equal(next({ ...shown, voters: 'abcd', missing: '' }, at), undefined, 'it is back')
  })

  it('keeps an overdue voter if the target exceeds five, unless a learner replaces it', () => {
    const shown = { voters: 'abcde', disks: 'abcde', missing: 'c', overdue: 'c', targetVoters: 7 }
    assert.equal(next(shown, afterAll), undefined)
    assert.equal(next({ ...shown, learners: 'x' }, afterAll), 'abde')
  })

  it('on a LAN, fills a vacant vote before it removes another voter that may return', () => {
    const shown = { voters: 'abce', disks: 'abce', missing: 'e', learners: 'x', overdue: '' }
    assert.equal(next(shown, afterAll), 'abcex')
    for (const other of [{ disks: '' }, { targetVoters: 3 }, { retiring: 'b' }])
      assert.equal(next({ ...shown, ...other }, afterAll, leading(shown)), 'abc')
  })

  it('gives a substitute the vote of one voter after a safety period, once it keeps up', () => {
    const at = reviewMs + sessionTimeoutMs
    const shown = {
      voters: 'abcde',
      disks: 'abcde',
      left: 'de',
      learners: 'xy',
      unmet: { y: 'de' },
    }
    assert.equal(next(shown, at - 1), undefined)
    assert.equal(next({ ...shown, stored: 9 }, at), undefined)
    const planner = leading(shown)
    assert.equal(next(shown, at, planner), 'abce')
    assert.equal(next({ ...shown, voters: 'abce' }, at + reviewMs, planner), 'abcey')
  })

  it('does not replace a missing voter that has just opened a session', () => {
    const shown = { voters: 'abc', missing: 'b', learners: 'x', sessions: { b: 3 } }
    const lostAt = reviewMs + sessionTimeoutMs
    assert.equal(next(shown, lostAt), 'ac')
    assert.equal(next({ ...shown, sessions: {} }, lostAt, leading(shown)), 'ac')
    const planner = leading(shown)
    const back = { ...shown, sessions: { b: 9 } }
    assert.equal(next(back, lostAt, planner), undefined)
    assert.equal(next(back, lostAt + sessionTimeoutMs, planner), 'ac', 'it stayed missing')
  })

  it('in a hurry, makes each change as soon as all voters have stored the one before', () => {
    const planner = new VoterPlanner({ timing: lanTiming })
    planner.onLeadership(1, 0)
    assert.equal(planner.schedule.isDue(1, true), false)
    planner.schedule.hurry(1)
    assert.equal(planner.schedule.isDue(1, false), false)
    assert.equal(planner.schedule.isDue(1, true), true)
    assert.equal(next({ voters: 'abc', learners: 'xy', stored: 9 }, 1, planner), undefined)
    assert.equal(planner.schedule.isDue(2, true), false, 'extra reviews are paced')
    assert.equal(next({ voters: 'abc', learners: 'xy' }, 10, planner), 'abcx')
    assert.equal(next({ voters: 'abcx', learners: 'y', hanging: 'x' }, 20, planner), undefined)
    assert.equal(next({ voters: 'abcx', learners: 'y' }, 30, planner), 'abcxy')
    assert.equal(
      planner.schedule.deadline,
      30 + reviewMs,
      'the regular review waits for the last change',
    )
    assert.equal(next({ voters: 'abcxy' }, 30 + reviewMs, planner), undefined)
    assert.equal(planner.schedule.isDue(reviewMs + 50, true), false, 'the hurry is over')
  })

  it('in a hurry, does not remove a voter that has not answered the new leader yet', () => {
    const planner = new VoterPlanner({ timing: lanTiming })
    planner.onLeadership(1, 0)
    planner.schedule.hurry(1)
    const shown = { voters: 'abcd', missing: 'd', targetVoters: 3 }
    assert.equal(next(shown, 2, planner), undefined)
    assert.equal(next({ ...shown, gone: { d: 0 } }, 10, planner), 'abc')
  })

  it('in a hurry, keeps its tolerance if the replacement is absent when the answers arrive', () => {
    const planner = leading({ voters: 'abc' })
    const shown = { voters: 'abc', retiring: 'c' }
    planner.schedule.hurry(reviewMs + 10)
    assert.equal(next({ ...shown, learners: 'x', heardAt: 0 }, reviewMs + 10, planner), undefined)
    assert.equal(next(shown, reviewMs + 11, planner), undefined)
  })

  it('in a hurry, still waits for new acknowledgements from the voters that remain', () => {
    const planner = leading({ voters: 'abcd' })
    const shown = { voters: 'abcd', retiring: 'd' }
    planner.schedule.hurry(reviewMs + 10)
    assert.equal(next({ ...shown, heardAt: reviewMs }, reviewMs + 10, planner), undefined)
    assert.equal(planner.schedule.needsHeartbeat(reviewMs + 10), true)
    assert.equal(planner.schedule.needsHeartbeat(reviewMs + 11), false, 'one heartbeat is enough')
    assert.equal(next({ ...shown, heardAt: reviewMs + 20 }, reviewMs + 21, planner), 'abc')
  })

  it('in a hurry, leaves a change that costs failure tolerance to the regular review', () => {
    const shown = { voters: 'abc', retiring: 'c' }
    const planner = leading({ voters: 'abc' })
    planner.schedule.hurry(reviewMs + 10)
    assert.equal(next(shown, reviewMs + 10, planner), undefined)
    assert.equal(next(shown, 2 * reviewMs, planner), 'ab')
  })

  it('promotes only a learner that keeps up', () => {
    assert.equal(next({ voters: 'ab', learners: 'x', stored: 9 }), undefined)
    assert.equal(next({ voters: 'ab', learners: 'x', stored: 10 }), 'abx')
    const targetVoters = new VoterPlanner({ timing: lanTiming })
    targetVoters.onLeadership(1, 0)
    assert.equal(
      next({ voters: 'ab', learners: 'x' }, reviewMs, targetVoters),
      undefined,
      'seen once',
    )
  })

  it('replaces a missing voter after a while, and only if a replacement is available', () => {
    const lost: Shown = { voters: 'abc', missing: 'c', targetVoters: 3, learners: 'x' }
    const since = reviewMs
    assert.equal(next(lost, since + sessionTimeoutMs - 1), undefined)
    assert.equal(next(lost, since + sessionTimeoutMs), 'ab')
    assert.equal(next({ ...lost, learners: '' }, since + 100 * sessionTimeoutMs), undefined)
    const targetVoters = leading(lost)
    targetVoters.review(view({ ...lost, missing: '' }), since + 1_000)
    targetVoters.review(view(lost), since + 2_000)
    const again = since + 2_000 + sessionTimeoutMs
    assert.equal(next(lost, again - 1, targetVoters), undefined, 'it was back meanwhile')
    assert.equal(next(lost, again, targetVoters), 'ab')
  })

  it('waits longer for a voter with a disk, and longest for one that stopped gracefully', () => {
    const lost: Shown = { voters: 'abc', disks: 'c', missing: 'c', targetVoters: 3, learners: 'x' }
    const later = reviewMs + 6 * sessionTimeoutMs
    assert.equal(next(lost, later - 1), undefined)
    assert.equal(next(lost, later), 'ab')
    const stopped: Shown = { ...lost, missing: '', left: 'c' }
    assert.equal(next(stopped, later), undefined)
    const muchLater = reviewMs + 120 * sessionTimeoutMs
    assert.equal(next(stopped, muchLater), 'ab')
    assert.equal(next({ ...stopped, disks: 'ab' }), 'ab', 'a voter without a disk never returns')
  })

  it('counts the time a voter was gone under other leaders, but also waits in its own term', () => {
    const lost: Shown = { voters: 'abc', disks: 'c', missing: 'c', targetVoters: 3, learners: 'x' }
    const lately: Shown = { ...lost, gone: { c: -2 * sessionTimeoutMs } }
    assert.equal(next(lately, 4 * sessionTimeoutMs - 1), undefined)
    assert.equal(next(lately, 4 * sessionTimeoutMs), 'ab')
    const longAgo: Shown = { ...lost, gone: { c: -afterAll } }
    assert.equal(next(longAgo, reviewMs + sessionTimeoutMs - 1), undefined)
    assert.equal(next(longAgo, reviewMs + sessionTimeoutMs), 'ab')
  })

  it('a sole voter waits for a new acknowledgement from the learners it adds, even when hurried', () => {
    const at = 2 * reviewMs
    const goes: Shown = { voters: 'a', retiring: 'ab', learners: 'x', heardAt: at - 1 }
    const hurried = leading({ voters: 'ab' })
    assert.equal(next({ ...goes, voters: 'ab' }, at, hurried), 'a')
    for (const targetVoters of [leading(goes), hurried]) {
      assert.equal(next(goes, at, targetVoters), undefined)
      assert.equal(next({ ...goes, heardAt: at }, at + 1, targetVoters), 'ax')
    }
  })

  it('waits for the answer of a distant learner, which appears absent between heartbeats', () => {
    const at = 2 * reviewMs
    const goes: Shown = { voters: 'a', retiring: 'a', learners: 'x', heardAt: at - 1 }
    const alone: Shown = { ...goes, learners: '' }
    const [targetVoters, inconclusive] = [leading(goes), leading(goes)]
    for (const each of [targetVoters, inconclusive]) {
      assert.equal(next(goes, at, each), undefined)
      assert.equal(next(alone, at + 1, each), undefined)
      assert.equal(next(alone, at + 450, each), undefined)
    }
    assert.equal(next({ ...goes, heardAt: at + 140 }, at + 460, targetVoters), 'ax')
    assert.equal(next(alone, at + 1_000, inconclusive), undefined)
    assert.equal(inconclusive.schedule.isDue(at + 1_001, true), false)
  })

  it('replaces a voter with crash evidence immediately, unless it has a disk', () => {
    const lost: Shown = { voters: 'abc', crashed: 'c', targetVoters: 3, learners: 'x' }
    assert.equal(next(lost), 'ab')
    assert.equal(next({ ...lost, learners: '' }), undefined, 'there is no replacement')
    assert.equal(next({ ...lost, disks: 'ab' }), 'ab', 'others have disks')
    assert.equal(next({ ...lost, disks: 'c' }), undefined)
  })

  it('removes retiring voters, lost ones first, and never itself', () => {
    assert.equal(next({ voters: 'abc', retiring: 'b' }), 'ac')
    assert.equal(next({ voters: 'abc', retiring: 'abc' }), 'ac')
    assert.equal(next({ voters: 'abc', retiring: 'bc', left: 'c', disks: 'abc' }), 'ab', 'gone')
    assert.equal(next({ voters: 'a', retiring: 'a' }), undefined)
    const both: Shown = { voters: 'abc', retiring: 'b', left: 'c' }
    assert.equal(next(both), 'ab')
  })

  it('adds the replacement of a retiring voter first, to keep the failure tolerance', () => {
    const goes: Shown = { voters: 'abc', retiring: 'b', targetVoters: 3 }
    assert.equal(next({ ...goes, learners: 'xy' }), 'abcx')
    assert.equal(next({ ...goes, voters: 'abcx', learners: 'y' }), 'acx')
    assert.equal(next({ ...goes, learners: 'x', stored: 9 }), 'ac', 'it does not keep up')
    assert.equal(next({ ...goes, voters: 'ab', learners: 'x' }), 'a')
    assert.equal(next({ ...goes, voters: 'abcde', learners: 'x' }), 'acde', 'fewer are wanted')
    assert.equal(next({ ...goes, left: 'b', learners: 'x' }), 'ac', 'it has gone')
    const targetVoters = new VoterPlanner({ timing: lanTiming })
    targetVoters.onLeadership(1, 0)
    const late: Shown = { ...goes, learners: 'x', stored: 9 }
    assert.equal(next(late, reviewMs, targetVoters), undefined, 'it may keep up')
    assert.equal(next({ ...late, stored: 10 }, 2 * reviewMs, targetVoters), 'abcx')
  })

  it('replaces all retiring voters, even before the learners receive the earlier changes', () => {
    const all: Shown = { voters: 'abc', retiring: 'abc', targetVoters: 3, learners: 'xy' }
    const targetVoters = leading(all)
    const after = (voters: string, commitIndex: number) => {
      const shown = view({ ...all, voters, learners: 'y' })
      return targetVoters.review({ ...shown, commitIndex }, 2 * reviewMs)?.join('')
    }
    assert.equal(next(all, 2 * reviewMs, targetVoters), 'abcx')
    assert.equal(after('abcx', 11), 'acx')
    assert.equal(after('acx', 12), 'acxy')
    assert.equal(after('acxy', 13), 'axy')
  })

  it('waits for a new acknowledgement from the voters that a change depends on', () => {
    const shown: Shown = { voters: 'abcde', missing: 'de', learners: 'x' }
    const at = reviewMs + sessionTimeoutMs
    const targetVoters = leading(shown)
    assert.equal(next({ ...shown, heardAt: at - 1 }, at, targetVoters), undefined)
    assert.equal(targetVoters.schedule.isDue(at + 1, false), false)
    assert.equal(
      targetVoters.schedule.isDue(at + 1, true),
      true,
      'due as soon as an answer may have arrived',
    )
    assert.equal(next({ ...shown, heardAt: at - 1 }, at + 1, targetVoters), undefined)
    assert.equal(next({ ...shown, heardAt: at }, at + 2, targetVoters), 'abcd')
    assert.equal(targetVoters.schedule.isDue(at + 3, true), false)
    assert.equal(next({ ...shown, heardAt: at - 1 }, at + reviewMs, targetVoters), undefined)
    const later = at + 4 * reviewMs
    const late = { ...shown, heardAt: at + reviewMs }
    assert.equal(next(late, later, targetVoters), undefined, 'too long ago')
  })

  it('waits for answers that take longer than one review interval', () => {
    const shown: Shown = { voters: 'abcde', missing: 'de', learners: 'x' }
    const targetVoters = leading(shown)
    const begin = reviewMs + sessionTimeoutMs
    const roundTripMs = reviewMs + lanTiming.heartbeatMs
    const changes: string[] = []
    for (let at = begin; at < begin + 4 * reviewMs; at += lanTiming.heartbeatMs) {
      if (!targetVoters.schedule.isDue(at, true)) continue
      const change = next({ ...shown, heardAt: at - roundTripMs }, at, targetVoters)
      if (change !== undefined) changes.push(change)
    }
    assert.equal(changes[0], 'abcd')
  })

  it('continues immediately after a change that depends on a retiring voter', () => {
    const shown: Shown = { voters: 'abcd', retiring: 'b', missing: 'cd' }
    const at = reviewMs + sessionTimeoutMs
    const targetVoters = leading({ voters: 'abcd', missing: 'cd' })
    assert.equal(next({ ...shown, voters: 'abc', missing: 'c' }, at, targetVoters), 'ab')
    assert.equal(targetVoters.schedule.isDue(at, false), false, 'the change is not committed yet')
    assert.equal(targetVoters.schedule.isDue(at, true), true)
    assert.equal(next({ voters: 'ab', retiring: 'b' }, at, targetVoters), 'a')
    assert.equal(
      targetVoters.schedule.isDue(at, true),
      false,
      'the change depends on no retiring voter',
    )
    assert.equal(targetVoters.schedule.isDue(at + reviewMs, false), true)
  })

  it('promotes any remaining peer when the sole voter retires', () => {
    const goes: Shown = { voters: 'a', retiring: 'a' }
    assert.equal(next({ ...goes, learners: 'x' }), 'ax')
    assert.equal(next({ ...goes, learners: 'xyz' }), 'axy')
    assert.equal(next(goes), undefined)
    assert.equal(next({ ...goes, learners: 'x', targetVoters: 1 }), 'ax')
    assert.equal(next({ ...goes, voters: 'ax', targetVoters: 1 }), undefined, 'x removes it')
  })

  it('removes no voter if the change would depend on one that leaves soon or stores nothing', () => {
    const lost: Shown = { voters: 'abc', missing: 'c', retiring: 'b', targetVoters: 3 }
    const since = reviewMs
    assert.equal(
      next(lost, since + sessionTimeoutMs),
      'ab',
      'b is removed next, and waits long enough',
    )
    assert.equal(next(lost, since + 1.5 * sessionTimeoutMs - 1), 'ab')
    assert.equal(next(lost, since + 1.5 * sessionTimeoutMs), undefined, 'b may already be leaving')
    assert.equal(next({ ...lost, voters: 'abcd' }, since + 2 * sessionTimeoutMs), 'abd')
    const full: Shown = { ...lost, retiring: '', full: 'b', learners: 'x' }
    assert.equal(next(full, since + sessionTimeoutMs), undefined)
    assert.equal(next({ ...full, full: '' }, since + sessionTimeoutMs), 'ab')
  })

  it('tracks missing and retiring voters even while no change is allowed', () => {
    const lost: Shown = { voters: 'abc', missing: 'c', retiring: 'b', targetVoters: 3 }
    const targetVoters = leading({ ...lost, isFree: false })
    assert.equal(next({ ...lost, isFree: false }, 2 * sessionTimeoutMs, targetVoters), undefined)
    assert.equal(next(lost, 2 * sessionTimeoutMs, targetVoters), undefined, 'b has waited too long')
    assert.equal(
      next({ ...lost, retiring: '', learners: 'x' }, 2 * sessionTimeoutMs, targetVoters),
      'ab',
    )
  })

  it('adds no voter that the majority would depend on', () => {
    assert.equal(next({ voters: 'abc', missing: 'c', learners: 'xy' }), undefined)
    assert.equal(next({ voters: 'ab', learners: 'x' }), 'abx')
    assert.equal(next({ voters: 'abcd', missing: 'd', learners: 'x' }), 'abcdx')
    assert.equal(next({ voters: 'abcd', missing: 'cd', learners: 'x' }), undefined)
  })

  it('never leaves a set without a live majority', () => {
    assert.equal(next({ voters: 'abc', retiring: 'b', missing: 'c' }), undefined)
    assert.equal(next({ voters: 'abcde', retiring: 'b', missing: 'cd' }), undefined)
  })

  it('shrinks to the target number of voters, removing lost ones first', () => {
    assert.equal(next({ voters: 'abcde', targetVoters: 3 }), 'abcd')
    assert.equal(next({ voters: 'abcd', targetVoters: 3, left: 'b' }), 'acd')
    assert.equal(next({ voters: 'abc', targetVoters: 1 }), 'ab')
    assert.equal(next({ voters: 'abc', targetVoters: 1, silent: 'b' }), 'ac', 'it may be gone')
    assert.equal(
      next({ voters: 'abc', targetVoters: 1, silent: 'b', missing: 'c' }),
      'ab',
      'it is gone',
    )
    // Without e, a further death among a, c and d would leave no majority of abcd.
    const missing = next({ voters: 'abcde', targetVoters: 3, missing: 'b' })
    assert.equal(missing, 'acde', 'a missing voter is removed before a present one, lost or not')
    const hanging: Shown = { voters: 'abcde', targetVoters: 1, hanging: 'cd' }
    assert.equal(next(hanging), 'abce', 'a, b and e are needed')
    assert.equal(next({ ...hanging, silent: 'b' }), 'abce')
    const shown: Shown = { voters: 'abcde', targetVoters: 3, missing: 'bc' }
    assert.equal(next({ ...shown, gone: { b: 1 } }), 'acde', 'c may come back')
    assert.equal(next({ ...shown, gone: { b: 1, c: 2 } }), 'acde')
    assert.equal(next({ ...shown, gone: { b: 2, c: 1 } }), 'abde')
  })

  it('reviews only at the leader, and starts over in each term', () => {
    const targetVoters = new VoterPlanner({ timing: lanTiming })
    assert.equal(targetVoters.schedule.deadline, undefined)
    targetVoters.onLeadership(3, 100)
    assert.equal(targetVoters.schedule.deadline, 100 + reviewMs)
    targetVoters.onLeadership(3, 200)
    assert.equal(targetVoters.schedule.deadline, 100 + reviewMs)
    targetVoters.onLeadership(4, 300)
    assert.equal(targetVoters.schedule.deadline, 300 + reviewMs)
    targetVoters.onLeadership(undefined, 400)
    assert.equal(targetVoters.schedule.deadline, undefined)
  })
})

describe('voter planner with disks, off a LAN', () => {
  const periodMs = sessionTimeoutMs
  const briefMs = periodMs / 5

  /** The change after a voter has been in its condition for `forMs`. `facts` are by id. */
  function after(forMs, shown, facts = {}, more = {}) {
    const plain = view({ ...shown, disks: shown.voters })
    const described = (defaults) => (one) => ({ ...one, ...defaults, ...facts[one.id] })
    const voters = plain.voters.map(described({}))
    const learners = plain.learners.map(described({ isReplica: true }))
    const seen = { ...plain, voters, learners, movesVotes: true, ...more }
    const planner = new VoterPlanner({ timing: lanTiming })
    planner.onLeadership(1, 0)
    planner.review(seen, reviewMs)
    const next = planner.review(seen, reviewMs + forMs)?.join('')
    return planner.mustTransfer ? 'transfer' : next
  }
  const leaving = { isLeaving: true }

  it('is pressed without a spare, or while a replica waits, but never by a script', () => {
    const [three, five] = ['abc', 'abcde'].map((voters) => ({ voters, left: 'c', learners: 'x' }))
    assert.equal(after(briefMs - 1, three), undefined)
    assert.equal(after(briefMs, three), 'ab')
    assert.equal(after(briefMs, three, { x: { isReplica: false } }), undefined)
    assert.equal(after(briefMs, three, {}, { movesVotes: false }), undefined)
    assert.equal(after(periodMs, five), undefined)
    assert.equal(after(briefMs, five, { x: { isWaiting: true } }), 'abde')
  })

  it('counts the silence under earlier leaders when it is pressed', () => {
    const shown = { voters: 'abc', missing: 'c', learners: 'x' }
    assert.equal(after(periodMs - 1, shown), undefined)
    assert.equal(after(periodMs, shown), 'ab')
    assert.equal(after(briefMs - 1, { ...shown, gone: { c: -periodMs } }), undefined)
    assert.equal(after(briefMs, { ...shown, gone: { c: -periodMs } }), 'ab')
  })

  it('adds first for a voter that is leaving, and then removes it, the leader last', () => {
    const grown = { hasGrown: true }
    assert.equal(after(briefMs, { voters: 'abc', learners: 'xy' }, { b: leaving }), 'abcx')
    assert.equal(after(briefMs, { voters: 'abcx', learners: 'y' }, { b: leaving }, grown), 'acx')
    assert.equal(after(briefMs, { voters: 'abcx' }, { a: leaving, b: leaving }, grown), 'acx')
    assert.equal(after(briefMs, { voters: 'abcx' }, { a: leaving }, grown), 'transfer')
  })

  it('keeps an even set that has shrunk, or whose voters are sound', () => {
    assert.equal(after(200 * periodMs, { voters: 'abcd', left: 'd' }), undefined)
    assert.equal(after(200 * periodMs, { voters: 'abcd', left: 'd', learners: 'x' }), 'abcdx')
    assert.equal(after(200 * periodMs, { voters: 'abcd' }, {}, { hasGrown: true }), undefined)
  })

  it('fills a vacancy with a replica, from the emptiest zone, that waits, and started last', () => {
    const fill = (facts) => after(reviewMs, { voters: 'ab', learners: 'xy' }, facts)
    const waits = { isWaiting: true }
    assert.equal(fill({ x: { isReplica: false }, y: { zone: 1 }, a: { zone: 1 } }), 'aby')
    assert.equal(fill({ x: { zone: 1, ...waits }, y: { zone: 2 }, a: { zone: 1 } }), 'aby')
    assert.equal(fill({ x: { session: 9 }, y: { session: 5, ...waits } }), 'aby')
    assert.equal(fill({ x: { session: 5 }, y: { session: 9 } }), 'aby')
  })

  it('fills a vacancy with a job last, if the voters have zones', () => {
    const fill = (facts) => after(reviewMs, { voters: 'ab', learners: 'xy' }, facts)
    const crowded = { a: { zone: 1 }, b: { zone: 1 }, y: { zone: 1 } }
    for (const zone of [2, undefined])
      assert.equal(fill({ ...crowded, x: { zone, mayBeJob: true, session: 9 } }), 'aby')
    assert.equal(fill({ x: { mayBeJob: true, session: 9 } }), 'abx')
  })

  it('takes a vote from a higher priority only if no zone is then left with a majority', () => {
    const [high, low] = [5, -1].map((priority) => (zone) => ({
      zone,
      priority,
      mayTakeZoneVote: true,
    }))
    const three = { targetVoters: 3, voters: 'abc', learners: 'xy' }
    const facts = { a: high(1), b: high(1), c: high(1), x: low(2) }
    assert.equal(after(reviewMs, three, { ...facts, y: low(2) }), undefined)
    assert.equal(after(reviewMs, three, { ...facts, y: low(3) }), 'abcx')
    const grown = { ...three, voters: 'abcx', learners: 'y' }
    assert.equal(after(reviewMs, grown, { ...facts, y: low(3) }, { hasGrown: true }), 'abx')
    assert.equal(after(reviewMs, grown, { ...facts, y: low(2) }, { hasGrown: true }), 'abc')
  })

  it('takes a vote from a majority of jobs, in the crowded zone unless that job leads', () => {
    const job = (zone, priority) => ({ zone, priority, mayBeJob: true })
    const swap = (facts) =>
      after(reviewMs, { targetVoters: 3, voters: 'abcx' }, facts, { hasGrown: true })
    const others = { c: job(2, -1), x: { zone: 3, priority: -2 } }
    assert.equal(swap({ a: { zone: 1 }, b: job(1, 0), ...others }), 'acx')
    assert.equal(swap({ a: job(1, 0), b: { zone: 1 }, ...others }), 'abx')
  })

  it('keeps the tiebreaker in a smaller set', () => {
    const facts = Object.fromEntries([1, 1, 2, 2].map((zone, i) => ['abcd'[i], { zone }]))
    const shown = { targetVoters: 3, voters: 'abcde' }
    assert.equal(after(reviewMs, shown, { ...facts, e: { zone: 3, priority: -1 } }), 'abce')
  })
})
