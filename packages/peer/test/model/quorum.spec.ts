import assert from 'node:assert/strict'
import { LocalStatus } from '@quorate/cluster/internal/status/local-status.ts'
import type { Member, MemberStatus } from '@quorate/membership'
import type { Configuration } from '@quorate/replicated-state'
import { describeMissing, hasDiskQuorum, lacksDiskSpace, votersOf } from '../../src/model/quorum.ts'

/** A `full` or `stalled` voter is also alive. An `unknown` voter is not in the member list. */
type Voter = 'alive' | 'full' | 'stalled' | 'dead' | 'unknown'

function seen(...voters: readonly Voter[]) {
  const members = new Map<string, Member>()
  const ids = voters.map((_, at) => `v${at}`)
  for (const [at, how] of voters.entries()) {
    if (how === 'unknown') continue
    const id = `v${at}`
    const own = {
      transport: 'tcp',
      isDurable: true,
      priority: 0,
      isForwarded: false,
      boot: 1,
    } as const
    const localStatus = new LocalStatus(id, undefined, own)
    localStatus.isFull = how === 'full'
    // The first voter reports the stalled ones, as a leader does.
    if (at === 0) localStatus.stalled = ids.filter((_, other) => voters[other] === 'stalled')
    const status: MemberStatus = how === 'dead' ? 'dead' : 'alive'
    const tags = localStatus.tagsIfChanged() ?? new Uint8Array(0)
    const said = { name: `worker-${id}`, address: '127.0.0.1:1', metadata: new Uint8Array(0) }
    members.set(id, { id, ...said, incarnation: 1, status, tags })
  }
  return {
    membership: {
      members: () => [...members.values()],
      get: (id: string) => members.get(id),
      roundTripMs: () => undefined,
    },
    state: { configuration: { voters: ids } as unknown as Configuration },
    missingVoters: ids.filter((_, at) => voters[at] !== 'alive'),
  }
}

const reported = (...voters: readonly Voter[]) =>
  describeMissing(votersOf(seen(...voters), (id) => `worker-${id}`))

describe('voters and their disks', () => {
  it('the leader can write while a majority is alive and has disk space', () => {
    assert.equal(hasDiskQuorum(seen('alive', 'alive', 'full')), true)
    assert.equal(hasDiskQuorum(seen('alive', 'full', 'full')), false)
    assert.equal(hasDiskQuorum(seen('alive', 'full', 'dead')), false, 'one full, one gone')
    assert.equal(hasDiskQuorum(seen('alive', 'full', 'unknown')), false)
    assert.equal(
      hasDiskQuorum(seen('alive', 'alive', 'full', 'full')),
      false,
      'half is not a majority',
    )
    assert.equal(hasDiskQuorum(seen('alive', 'alive', 'alive', 'full', 'dead')), true)
  })

  it('without a full disk, the leader is assumed to have a majority', () => {
    assert.equal(hasDiskQuorum(seen('alive', 'dead', 'dead')), true)
    assert.equal(hasDiskQuorum(seen()), true)
  })

  it('a stalled voter cannot write, but its disk space is not blamed', () => {
    assert.equal(hasDiskQuorum(seen('alive', 'stalled', 'alive')), true)
    assert.equal(hasDiskQuorum(seen('alive', 'stalled', 'dead')), false)
    assert.equal(lacksDiskSpace(seen('alive', 'stalled', 'dead')), false)
    assert.equal(
      reported('alive', 'stalled', 'dead'),
      'no majority can write; 3 voters, missing: worker-v1 (v1: it stores no new entries), worker-v2 (v2)',
    )
  })

  it('the report of a leader that has died no longer counts', () => {
    assert.equal(hasDiskQuorum(seen('dead', 'stalled', 'alive')), true)
  })

  it('disk space is blamed only if freeing it would help', () => {
    assert.equal(lacksDiskSpace(seen('alive', 'full', 'dead')), true)
    assert.equal(lacksDiskSpace(seen('full', 'dead', 'dead')), false)
    assert.equal(lacksDiskSpace(seen('alive', 'alive', 'full')), false)
  })

  it('the message names full disks, and blames a missing leader only if that is the cause', () => {
    const full = 'its disk is full or stalled'
    assert.equal(
      reported('alive', 'full', 'dead'),
      `no majority can write; 3 voters, missing: worker-v1 (v1: ${full}), worker-v2 (v2)`,
    )
    assert.equal(
      reported('alive', 'alive', 'full'),
      `no leader is known; 3 voters, missing: worker-v2 (v2: ${full})`,
    )
    assert.match(reported('alive', 'dead', 'dead'), /^no leader is known; .* worker-v2 \(v2\)$/)
  })
})
