import assert from 'node:assert/strict'
import { encodeTags, type Tags } from '@quorate/cluster/internal/wire/tags.ts'
import type { Member, MemberStatus } from '@quorate/membership'
import { type JoiningPeer, notReadyReason } from '../../src/status/not-ready-reason.ts'

const clusterId = '00112233445566778899aabbccddeeff'

function member(id: string, say: Partial<Tags>, status: MemberStatus = 'alive'): Member {
  const tags = encodeTags({
    expect: undefined,
    clusterId: undefined,
    isVoter: false,
    isRetiring: false,
    isFull: false,
    isLost: false,
    isDurable: false,
    epoch: 1,
    transport: 'tcp',
    priority: 0,
    isForwarded: false,
    boot: 1,
    ...say,
  })
  const metadata = new Uint8Array(0)
  return {
    id,
    name: `worker-${id}`,
    address: '127.0.0.1:1',
    incarnation: 1,
    status,
    tags,
    metadata,
  }
}

function text(
  members: readonly Member[],
  say: Partial<JoiningPeer['cluster']> = {},
  expect?: number,
  env = {},
) {
  const cluster: JoiningPeer['cluster'] = {
    membership: {
      members: () => members,
      get: (id) => members.find((one) => one.id === id),
      roundTripMs: () => undefined,
    },
    state: { configuration: undefined },
    clusterId: undefined,
    missingVoters: [],
    voterHints: [],
    unansweredAddresses: [],
    waitReason: undefined,
    ...say,
  }
  return notReadyReason({ id: 'me', expect, cluster }, env)
}

describe('the not-ready reason', () => {
  it('names the addresses that block bootstrapping, and says what to do', () => {
    const initialVoters = ['a', 'b'].map((id) => member(id, { expect: 3 }))
    const said = text(initialVoters, { unansweredAddresses: ['10.0.0.2:7400', '10.0.0.1:7400'] }, 3)
    assert.match(said, /^found 3 of 3 initial voters; it will not bootstrap a cluster while/)
    assert.match(said, /do not answer: 10\.0\.0\.1:7400, 10\.0\.0\.2:7400 \(.*resume or stop/)
  })

  it('counts the initial voters, and names those with a different expect', () => {
    const alike = member('a', { expect: 3 })
    const others = [alike, member('b', { expect: 3 }, 'dead'), member('me', { expect: 3 })]
    assert.equal(text(others, {}, 3), 'found 2 of 3 initial voters')
    const unlike = text([...others, member('c', { expect: 2 })], {}, 3)
    assert.equal(
      unlike,
      'found 2 of 3 initial voters; some peers have a different bootstrap.expect: worker-c',
    )
    const left = text([alike, member('d', { clusterId })], {}, 3)
    assert.equal(
      left,
      'found 2 of 3 initial voters; some peers remain from a cluster that lost its voters: worker-d',
    )
  })

  it('says that it waits for a cluster whose voters may return', () => {
    assert.match(text([member('me', {})], {}, 3), /is unreachable; its voters have disk storage/)
  })

  it('says that no cluster was found if this peer only joins', () => {
    assert.match(text([member('a', {})]), /no `bootstrap` option/)
  })

  it('advises `bootstrap` only for a cluster that does not exist yet', () => {
    assert.match(text([]), /is running, check .*port-forward; only if no cluster exists yet, set/)
  })

  it('names the voters of a cluster that does not answer', () => {
    const members = [member('a', { clusterId, isVoter: true }), member('b', { clusterId })]
    assert.match(text(members, { clusterId }, 3), /does not answer.*1 reachable: worker-a\)$/)
  })

  it('says that the cluster has reached its learner limit', () => {
    const voter = member('a', { clusterId, isVoter: true })
    const learners = Array.from({ length: 1_024 }, (_, i) => member(`l${i}`, { clusterId }))
    const full = /already has 1024 learners, and its limit is 1024;/
    assert.match(text([voter, ...learners], { clusterId }), full)
    assert.doesNotMatch(text([voter, ...learners.slice(1)], { clusterId }), full)
  })

  describe('after a restart on a disk', () => {
    const onDisk = (id) => member(id, { clusterId, isVoter: true, isDurable: true })
    const state = { configuration: { voters: ['a', 'b', 'me'] } }
    const voterHints = ['a', 'b'].map((id) => ({ id, name: `orders-${id}` }))
    const stored = { clusterId, state, voterHints, missingVoters: ['a', 'b'] }
    const pod = { KUBERNETES_SERVICE_HOST: '127.0.0.1', HOSTNAME: 'orders-0' }

    it('names the absent voters, also beside a reason of the list of replicas', () => {
      const names = /2 of 3 voters are missing: orders-a, orders-b;/
      assert.match(text([onDisk('me')], stored), names)
      const withList = text([onDisk('me')], { ...stored, waitReason: 'an address is silent' })
      assert.match(withList, /^an address is silent; /)
      assert.match(withList, names)
    })

    it('says that the votes may have moved, if its stored voters are there and elect no leader', () => {
      const said = text(['a', 'b', 'me'].map(onDisk), { ...stored, missingVoters: [] })
      assert.match(said, /stopped last may have the votes, and `quorate status` names them/)
    })

    it('names podManagementPolicy in a pod that waits alone, also for its initial voters', () => {
      const policy = /set podManagementPolicy: Parallel/
      const command = member('command', { isObserver: true })
      assert.match(text([onDisk('me'), command], stored, undefined, pod), policy)
      assert.match(text([member('me', { expect: 3 })], {}, 3, pod), policy)
      const ofDeployment = { ...pod, HOSTNAME: 'orders-5d8c7b9f6-24567' }
      for (const other of [
        text([onDisk('me')], stored),
        text([onDisk('me'), member('learner', { clusterId })], stored, undefined, pod),
        text([member('me', { expect: 3 })], {}, 3, ofDeployment),
        text([member('me', {})], {}, undefined, pod),
      ]) {
        assert.doesNotMatch(other, policy)
      }
    })
  })

  it('names the voters that are missing', () => {
    const configuration = { voters: ['a', 'b', 'me'] } as unknown as NonNullable<
      JoiningPeer['cluster']['state']['configuration']
    >
    const say = { clusterId, state: { configuration }, missingVoters: ['a', 'x'] }
    const reported = text([member('a', { clusterId, isVoter: true }, 'dead')], say)
    assert.equal(
      reported,
      '2 of 3 voters are missing: worker-a, x; restore them or their network connection',
    )
    const full = text([member('a', { clusterId, isVoter: true, isFull: true })], say)
    assert.match(full, /2 of 3 voters are missing: worker-a \(its disk is full or stalled\), x;/)
    const nobody = text([], { ...say, missingVoters: [] })
    assert.equal(
      nobody,
      'all 3 voters are reachable but no leader is stable; check for packet loss or stalled processes',
    )
  })
})

describe('the not-ready reason with slow disks', () => {
  it('names each live peer whose syncs are slow, with the time', () => {
    const members = [
      member('me', { expect: 3, slowSyncMs: 812 }),
      member('a', { expect: 3 }),
      member('b', { expect: 3, slowSyncMs: 4_000 }, 'dead'),
    ]
    assert.match(
      text(members, {}, 3),
      /disk syncs are slow on 1 of the peers: worker-me \(812 ms\);/,
    )
  })
})
