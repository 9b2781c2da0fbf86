import assert from 'node:assert/strict'
import { digestOfZone } from '@quorate/cluster'
import { zoneWarnings } from '../src/doctor/zones.ts'

/** A letter is a peer in that zone, and a dot one without. A capital has no `bootstrap`. Voters in `missing` do not run. */
function warningsOf(
  voters,
  learners = '',
  { missing = '', areMissingNamed, expect, tagsOf = () => ({}) } = {},
) {
  const peers = [...voters, ...learners].map((letter, i) => {
    const zone = letter === '.' ? undefined : letter.toLowerCase()
    const claimsVote = letter === letter.toLowerCase()
    const tags = { clusterId: 'c', priority: 0, isVoter: i < voters.length, stalled: [] }
    return {
      peer: { id: `p${i}`, name: `p${i}` },
      report: { zone, expect: claimsVote ? expect : undefined },
      tags: { ...tags, claimsVote, zone: zone && digestOfZone(zone), ...tagsOf(letter, i) },
    }
  })
  const all = [
    ...peers.slice(0, voters.length).map(({ peer }) => ({ ...peer, isMissing: false })),
    ...[...missing].map((name) => ({ id: name, name, isMissing: true })),
  ]
  const latest = { role: 'leader', clusterId: 'c', epoch: 1, voters: all }
  return zoneWarnings({ peers, latest, hasLeader: true }, areMissingNamed)
}

const remedyOf = (...args) => warningsOf(...args)[0].remedy

describe("doctor's warning about zones", () => {
  it('appears exactly if the voters outside some zone are no majority', () => {
    for (const size of [1, 2, 3, 4, 5]) {
      for (let n = 0; n < 4 ** size; n++) {
        const voters = [...n.toString(4).padStart(size, '0')].map((digit) => 'abc.'[digit])
        const isFatal = (zone) =>
          voters.includes(zone) && 2 * voters.filter((one) => one !== zone).length <= size
        assert.equal(warningsOf(voters).length > 0, [...'abc'].some(isFatal), voters.join(''))
      }
    }
  })

  it('names the zone and its voters', () => {
    const [{ warning }] = warningsOf('aabbb', 'ccc')
    assert.equal(warning, 'the loss of zone b (3 of 5 voters: p2, p3, p4) would end the quorum')
  })

  it('advises three voters if the zones cannot spread five, or if there is one', () => {
    assert.match(remedyOf('aaabc', 'a'), /^run quorate voters 3, and set voters: 3 /)
    assert.match(remedyOf('aaaabbc', 'a'), /set voters: 5 /)
    assert.match(remedyOf('a', 'bc'), /set voters: 3 /)
  })

  it('advises a third zone, for which observers and learners without a zone do not count', () => {
    const tagsOf = (letter) => ({ isObserver: letter === 'c' })
    for (const [voters, learners] of [
      ['aaa', ''],
      ['aab', 'b.c'],
    ]) {
      assert.match(remedyOf(voters, learners, { tagsOf }), /at least three zones/)
    }
  })

  it('advises waiting if the leader can move a vote, whatever the priorities', () => {
    assert.match(remedyOf('aabbb', 'ccc'), /^wait for the leader/)
    const tagsOf = (letter) => ({ priority: letter === 'c' ? -1 : 0 })
    assert.match(remedyOf('aabbb', 'ccc', { tagsOf }), /^wait for the leader/)
  })

  it('names the fewest learners that need bootstrap, and counts voters that have none', () => {
    assert.match(
      remedyOf('aaa', 'BBC', { expect: 3 }),
      /may be a short job.*; if p3, p5 will stay, give them bootstrap: \{ expect: 3 \}; .* at most 5 .* stopped/,
    )
    assert.match(remedyOf('aaaBB', 'c', { expect: 3 }), /^wait for the leader/)
    assert.match(remedyOf('aaaBC', '', { expect: 3 }), /if p3, p4 will.*then run quorate voters 3/)
  })

  it('moves the option, or raises expect, where expect allows no more of it', () => {
    assert.match(remedyOf('aaa', 'aBC', { expect: 3 }), /p4, p5 .* in place of p1, which/)
    assert.match(remedyOf('aaa', 'BC', { expect: 2 }), /p3, p4 .* in place of p1, p2, which/)
    // Earlier releases do not report the number.
    assert.match(remedyOf('aaa', 'BC'), /p3, p4 .* in place of p1, p2, which/)
    assert.match(remedyOf('aAA', 'BC', { expect: 1 }), /raise it everywhere before .* p3, p4$/)
    assert.match(remedyOf('aaabb', '', { expect: 3 }), /three zones.*at most 5 .* move the option/)
    const tagsOf = (_, i) => ({ priority: i === 1 ? 9 : 0 })
    assert.match(remedyOf('aaa', 'aBC', { expect: 3, tagsOf }), /in place of p0, which/)
  })

  it('does not mention bootstrap on a LAN, where a disk is enough', () => {
    const tagsOf = () => ({ claimsVote: true })
    assert.doesNotMatch(remedyOf('aAA', '', { expect: 1, tagsOf }), /bootstrap/)
  })

  it('never advises more processes with bootstrap than expect allows', () => {
    for (const voters of ['aaa', 'aAA', 'aab', 'aaaaa', 'aaaAB', 'aaabb'])
      for (const learners of ['B', 'BC', 'aBC', 'bC', 'BBC', 'BBCC', 'aaBCD'])
        for (const expect of [1, 2, 3, 5]) {
          const holders = `${voters}${learners}`.replaceAll(/[A-Z]/g, '').length
          if (holders >= 2 * expect) continue
          const remedy = remedyOf(voters, learners, { expect })
          const count = (pattern) => pattern.exec(remedy)?.[1].split(', ').length ?? 0
          const added = count(/if (.*) will stay/) - count(/in place of (.*), which/)
          assert.ok(holders + added < 2 * expect, `${voters} ${learners} ${expect}: ${remedy}`)
        }
  })

  it('counts missing voters as lost, and says nothing without a quorum', () => {
    const [{ warning, remedy }] = warningsOf('aabb', '', { missing: 'x' })
    assert.match(warning, /zone a \(2 of 5 voters: p0, p1\) or of zone b /)
    assert.equal(remedy, 'restore the missing voters (x)')
    assert.deepEqual(warningsOf('a', '', { missing: 'xy' }), [])
  })

  it('does not repeat a problem about missing voters, unless a zone is crowded without them', () => {
    const named = { missing: 'x', areMissingNamed: true }
    assert.deepEqual(warningsOf('aabb', '', named), [])
    assert.equal(warningsOf('aaab', '', named).length, 1)
  })
})
