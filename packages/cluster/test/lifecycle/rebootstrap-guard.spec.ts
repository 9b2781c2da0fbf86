import assert from 'node:assert/strict'
import { lanTiming, type PeerId } from '@quorate/kernel'
import type { Member, MemberStatus } from '@quorate/membership'
import { RebootstrapGuard } from '../../src/lifecycle/rebootstrap-guard.ts'
import { encodeSettings } from '../../src/settings.ts'
import { decodeTags, encodeTags, type Tags } from '../../src/wire/tags.ts'

const clusterId = '00112233445566778899aabbccddeeff'
const { sessionTimeoutMs } = lanTiming

function member(id: string, say: Partial<Tags> = {}, status: MemberStatus = 'alive'): Member {
  const tags = encodeTags({ ...decodeTags(new Uint8Array(0)), clusterId, ...say })
  const metadata = new Uint8Array(0)
  return { id, name: id, address: '127.0.0.1:1', incarnation: 1, status, tags, metadata }
}

/** A member of a cluster with three other voters, and its view of them. */
class Bench {
  readonly crashed = new Set<PeerId>()
  readonly election: { leader: PeerId | undefined } = { leader: undefined }
  readonly state: { configuration: { voters: PeerId[]; settings: Uint8Array }; session: unknown }
  readonly members: Member[] = []
  readonly standing = {
    clusterId,
    isLost: false,
    tagsIfChanged: () => new Uint8Array(1),
    hasBootstrapPeers: (members: readonly Member[]) => members.length === 2,
  }
  readonly survivors: RebootstrapGuard
  isAsking = false

  constructor({ isDurable = false, looksAround = false } = {}) {
    const settings = encodeSettings({ timing: lanTiming, algorithm: 'bully', voters: 3, isDurable })
    this.state = { configuration: { voters: ['a', 'b', 'c'], settings }, session: {} }
    const { election, state, standing: localStatus } = this
    const hasCrashed = (peer: PeerId) => this.crashed.has(peer)
    const membership = { members: () => this.members, isAsking: () => this.isAsking }
    const shared = { id: 'me', timing: lanTiming, membership, election, state }
    this.survivors = new RebootstrapGuard({
      ...shared,
      standing: localStatus,
      hasCrashed,
      looksAround,
    })
  }

  asked(): string[] {
    return this.survivors.work().map(({ input }) => input.type)
  }
}

describe('rebootstrap guard', () => {
  it('waits a session timeout for members of a cluster without voters, and no longer', () => {
    const { survivors } = new Bench()
    assert.ok(!survivors.mayHold([member('f', { clusterId: undefined, expect: 3 })], 0))
    assert.equal(survivors.deadline, undefined)
    assert.ok(survivors.mayHold([member('d')], 100))
    assert.equal(survivors.deadline, 100 + sessionTimeoutMs)
    assert.ok(survivors.mayHold([member('d'), member('e')], 99 + sessionTimeoutMs))
    assert.ok(!survivors.mayHold([member('d'), member('e')], 100 + sessionTimeoutMs))
    assert.equal(survivors.deadline, undefined, 'nothing is due any more')
  })

  it('does not wait for a member that holds nothing, is leaving or is certainly gone', () => {
    const { survivors, crashed } = new Bench()
    crashed.add('crashed')
    const others = [
      member('lost', { isLost: true }),
      member('leaving', { isRetiring: true }),
      member('crashed', {}, 'dead'),
      member('left', {}, 'left'),
      member('me'),
    ]
    assert.ok(!survivors.mayHold(others, 0))
    assert.ok(survivors.mayHold([...others, member('d')], 0))
    assert.ok(!survivors.mayHold(others, 1))
  })

  it('considers promises lost only after a proven crash without a disk', () => {
    const { survivors, crashed } = new Bench()
    for (const id of ['a', 'b']) crashed.add(id)
    const others = [member('a', {}, 'dead'), member('b', { isDurable: true }), member('c')]
    assert.deepEqual(survivors.ended(others), ['a'])
  })

  it('waits for a member that went silent, because silence does not prove a crash', () => {
    const { survivors } = new Bench()
    assert.ok(survivors.mayHold([member('d')], 0))
    assert.ok(survivors.mayHold([member('d', {}, 'dead')], sessionTimeoutMs - 1))
    assert.ok(!survivors.mayHold([member('d', {}, 'dead')], sessionTimeoutMs))
    const voter = new Bench().survivors
    assert.ok(!voter.mayHold([member('a', { isVoter: true })], 0))
    assert.ok(voter.mayHold([member('a', { isVoter: true }, 'dead')], 3_000))
  })

  it('searches for remaining members as soon as all candidates are present', () => {
    const looksForMs = 2 * lanTiming.probeIntervalMs
    const { survivors } = new Bench({ looksAround: true })
    const bootstrapOnly = ['d', 'e'].map((id) => member(id, { clusterId: undefined, expect: 3 }))
    assert.ok(!survivors.mayHold(bootstrapOnly.slice(1), 0))
    assert.ok(survivors.mayHold(bootstrapOnly, 1_000))
    assert.equal(survivors.deadline, 1_000 + looksForMs)
    assert.ok(!survivors.mayHold(bootstrapOnly, 1_000 + looksForMs))
    assert.ok(!survivors.mayHold(bootstrapOnly.slice(1), 2_000))
    assert.ok(
      survivors.mayHold(bootstrapOnly, 3_000),
      'one candidate was gone, and all see each other again',
    )
    assert.ok(!new Bench().survivors.mayHold(bootstrapOnly, 0))
  })

  it('searches until all addresses were tried, but not forever', () => {
    const { beatMs, probeIntervalMs } = lanTiming
    const bench = new Bench({ looksAround: true })
    const { survivors } = bench
    const bootstrapOnly = ['d', 'e'].map((id) => member(id, { clusterId: undefined, expect: 3 }))
    bench.isAsking = true
    assert.ok(survivors.mayHold(bootstrapOnly, 0))
    assert.ok(survivors.mayHold(bootstrapOnly, 2 * probeIntervalMs))
    assert.equal(survivors.deadline, 2 * probeIntervalMs + beatMs)
    assert.ok(survivors.mayHold(bootstrapOnly, sessionTimeoutMs - 1))
    assert.equal(survivors.deadline, sessionTimeoutMs)
    assert.ok(!survivors.mayHold(bootstrapOnly, sessionTimeoutMs))
    assert.ok(
      !survivors.mayHold(bootstrapOnly, sessionTimeoutMs + 1),
      'the search does not restart',
    )
  })

  it('waits a bounded time for a name to resolve, then searches', () => {
    const looksForMs = 2 * lanTiming.probeIntervalMs
    const { survivors } = new Bench({ looksAround: true })
    const bootstrapOnly = ['d', 'e'].map((id) => member(id, { clusterId: undefined, expect: 3 }))
    survivors.lookUp(false, 0)
    assert.ok(!survivors.mayHold(bootstrapOnly.slice(1), 0), 'no peer bootstraps yet')
    assert.ok(survivors.mayHold(bootstrapOnly, 1_000))
    assert.equal(survivors.deadline, 2 * sessionTimeoutMs)
    survivors.lookUp(true, 5_010)
    assert.ok(survivors.mayHold(bootstrapOnly, 5_010))
    assert.equal(survivors.deadline, 5_010 + looksForMs)
    assert.ok(!survivors.mayHold(bootstrapOnly, 5_010 + looksForMs))
    const { survivors: others } = new Bench({ looksAround: true })
    others.lookUp(false, 0)
    assert.ok(others.mayHold(bootstrapOnly, 2 * sessionTimeoutMs - 1))
    assert.ok(others.mayHold(bootstrapOnly, 2 * sessionTimeoutMs))
    assert.ok(!others.mayHold(bootstrapOnly, 2 * sessionTimeoutMs + looksForMs))
  })

  it('waits for each cluster separately', () => {
    const { survivors } = new Bench()
    const before = member('x', { clusterId: clusterId.replaceAll('0', '9') })
    assert.ok(survivors.mayHold([before, member('a', { isVoter: true })], 0))
    assert.ok(survivors.mayHold([before, member('a', { isVoter: true }, 'dead')], 4_000))
    assert.ok(survivors.mayHold([before, member('d')], sessionTimeoutMs))
    assert.equal(survivors.deadline, 4_000 + sessionTimeoutMs)
  })

  it('counts from when the last voter was seen, because sessions were extended until then', () => {
    const { survivors } = new Bench()
    assert.ok(survivors.mayHold([member('d')], 0))
    assert.ok(!survivors.mayHold([member('d'), member('a', { isVoter: true })], 10))
    assert.ok(survivors.mayHold([member('d'), member('a', { isVoter: true }, 'dead')], 9_000))
    assert.equal(survivors.deadline, 9_000 + sessionTimeoutMs)
  })

  it('releases everything and announces it when a majority of voters crashed and there is no leader', () => {
    const bench = new Bench()
    bench.crashed.add('a')
    assert.deepEqual(bench.asked(), [])
    bench.election.leader = 'c'
    bench.crashed.add('b')
    assert.deepEqual(bench.asked(), [], 'there is a leader, so the evidence is wrong')
    bench.election.leader = undefined
    assert.deepEqual(bench.asked(), ['lost', 'tags'])
    assert.ok(bench.standing.isLost)
    assert.deepEqual(bench.asked(), [], 'once')
    bench.crashed.delete('b')
    assert.deepEqual(bench.asked(), ['tags'], 'it is back')
    assert.ok(!bench.standing.isLost)
  })

  it('keeps what it holds while a live voter is missing from its lagging log', () => {
    const bench = new Bench()
    for (const voter of ['a', 'b']) bench.crashed.add(voter)
    bench.members.push(member('d', { isVoter: true }))
    assert.deepEqual(bench.asked(), [])
    bench.members[0] = member('d', { isVoter: true }, 'dead')
    assert.deepEqual(bench.asked(), ['lost', 'tags'])
  })

  it('announces that it holds nothing once its session expires, even without evidence', () => {
    const bench = new Bench()
    bench.state.session = undefined
    bench.asked()
    assert.ok(bench.standing.isLost)
  })

  it('keeps what it holds in a cluster with disk storage, whose voters come back', () => {
    const bench = new Bench({ isDurable: true })
    for (const voter of ['a', 'b', 'c']) bench.crashed.add(voter)
    assert.deepEqual(bench.asked(), [])
  })
})
