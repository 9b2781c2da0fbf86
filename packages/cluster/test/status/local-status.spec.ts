import assert from 'node:assert/strict'
import type { TransportName } from '@quorate/kernel'
import type { Member, MemberStatus } from '@quorate/membership'
import { LocalStatus } from '../../src/status/local-status.ts'
import { decodeTags, encodeTags, type Tags } from '../../src/wire/tags.ts'

const first = '00112233445566778899aabbccddeeff'
const own = {
  transport: 'tcp',
  isDurable: false,
  priority: 0,
  isForwarded: false,
  boot: 1,
} as const
const second = 'ffeeddccbbaa99887766554433221100'

function member(
  id: string,
  clusterId: string | undefined,
  status: MemberStatus = 'alive',
  say: Partial<Tags> = {},
): Member {
  const isVoter = clusterId !== undefined
  const expect = isVoter ? undefined : 3
  const tags = encodeTags({
    ...own,
    expect,
    clusterId,
    isVoter,
    isRetiring: false,
    isFull: false,
    isLost: false,
    epoch: 1,
    ...say,
  })
  const metadata = new Uint8Array(0)
  return { id, name: id, address: '127.0.0.1:1', incarnation: 1, status, tags, metadata }
}

describe('local status', () => {
  it('joins the only cluster that has live voters', () => {
    const localStatus = new LocalStatus('me', undefined, own)
    assert.equal(localStatus.adopt([member('a', undefined)]).joined, undefined)
    assert.equal(localStatus.adopt([member('a', first, 'dead')]).joined, undefined)
    const joins = { hasGivenUp: false, mayBootstrap: false, joined: first }
    assert.deepEqual(localStatus.adopt([member('a', first)]), joins)
    assert.equal(localStatus.clusterId, first)
  })

  it('stops joining a cluster whose voters are gone before its log arrives, and joins the next', () => {
    const localStatus = new LocalStatus('me', undefined, own)
    localStatus.adopt([member('a', first)])
    const stays = { hasGivenUp: false, mayBootstrap: false, joined: undefined }
    assert.deepEqual(localStatus.adopt([member('a', first, 'suspect')]), stays)
    assert.equal(localStatus.clusterId, first, 'a suspect is not gone')
    const members = [member('a', first, 'dead'), member('b', second)]
    assert.deepEqual(localStatus.adopt(members), {
      hasGivenUp: true,
      mayBootstrap: false,
      joined: second,
    })
    assert.equal(localStatus.clusterId, second)
  })

  it('does not bootstrap while joining a cluster, but may once that cluster is gone', () => {
    const localStatus = new LocalStatus('me', 3, own)
    const expected = () => decodeTags(localStatus.tagsIfChanged() ?? new Uint8Array(0)).expect
    localStatus.adopt([member('a', first)])
    assert.equal(expected(), undefined)
    assert.deepEqual(localStatus.adopt([]), {
      hasGivenUp: true,
      mayBootstrap: true,
      joined: undefined,
    })
    assert.equal(localStatus.clusterId, undefined)
    assert.equal(expected(), 3)
    // Voters with disks may only be down.
    localStatus.adopt([member('a', first, 'alive', { isDurable: true })])
    assert.equal(expected(), undefined)
    const waits = { hasGivenUp: true, mayBootstrap: false, joined: undefined }
    assert.deepEqual(localStatus.adopt([]), waits)
    assert.equal(expected(), undefined)
  })

  it('bootstraps only with admitted peers, but counts the others as waiting', () => {
    const localStatus = new LocalStatus('me', 3, own, (peer) => peer !== 'a')
    const members = [member('a', undefined), member('b', undefined), member('c', undefined)]
    assert.deepEqual(localStatus.candidates(members), { peers: ['me', 'b', 'c'], unlike: 1 })
  })

  it('counts suspected members only if they are needed', () => {
    const localStatus = new LocalStatus('me', 3, own)
    const silent = ['x', 'y', 'z'].map((id) => member(id, undefined, 'suspect'))
    const others = [member('a', undefined), member('b', undefined, 'alive', { expect: 2 })]
    const all = { peers: ['me', 'x', 'y', 'z', 'a'], unlike: 1 }
    assert.deepEqual(localStatus.candidates([...silent, ...others]), all)
    const enough = [...silent, ...others, member('c', undefined)]
    assert.deepEqual(localStatus.candidates(enough), { peers: ['me', 'a', 'c'], unlike: 1 })
  })

  it('joins the cluster of the peers it admits, even if others vote in another one', () => {
    const localStatus = new LocalStatus('me', 3, own, (peer) => peer !== 'a')
    const outsider = member('a', first, 'alive', { epoch: 2 })
    localStatus.adopt([outsider])
    assert.equal(localStatus.clusterId, first, 'it does not bootstrap a second cluster')
    assert.equal(localStatus.adopt([outsider, member('b', second)]).joined, second)
  })

  it('distinguishes candidates with a different `expect`, and reports them once', () => {
    const localStatus = new LocalStatus('me', 3, own)
    const members = [
      member('a', undefined),
      member('b', undefined, 'alive', { expect: 2 }),
      member('c', first),
      member('d', undefined, 'alive', { expect: undefined }),
      member('e', undefined, 'dead'),
    ]
    assert.deepEqual(localStatus.candidates(members), { peers: ['me', 'a'], unlike: 1 })
    assert.ok(!localStatus.hasBootstrapPeers(members))
    assert.ok(localStatus.hasBootstrapPeers([...members, member('f', undefined)]))
    assert.ok(new LocalStatus('me', 1, own).hasBootstrapPeers([]), 'it expects no other peer')
    assert.deepEqual([...localStatus.wantedLinks(members)], ['a'])
    assert.match(localStatus.conflict(members) ?? '', /^b expects another number/)
    assert.equal(localStatus.conflict(members), undefined)
  })

  it('stops dialling a learner that has left, but not a voter', () => {
    const localStatus = new LocalStatus('me', 3, own)
    localStatus.configure({ foundingId: first, voters: ['me', 'a'] })
    localStatus.learners = ['b', 'c']
    const members = [member('a', first, 'left'), member('b', first, 'left')]
    assert.deepEqual([...localStatus.wantedLinks(members)], ['a', 'c'])
  })

  it('keeps the link to a removed voter, which is about to register as a learner', () => {
    const localStatus = new LocalStatus('me', 3, own)
    localStatus.configure({ foundingId: first, voters: ['me', 'a', 'b'] })
    localStatus.configure({ foundingId: first, voters: ['me', 'a'] })
    const linksIf = (status: 'alive' | 'dead') => [
      ...localStatus.wantedLinks([member('b', first, status, { isVoter: false })]),
    ]
    assert.deepEqual([linksIf('alive'), linksIf('dead')], [['a', 'b'], ['a']])
  })

  it('joins neither of two clusters, and reports each once', () => {
    const localStatus = new LocalStatus('me', undefined, own)
    const members = [member('a', first), member('b', second)]
    assert.equal(localStatus.adopt(members).joined, undefined)
    assert.match(localStatus.conflict(members) ?? '', /a votes in another cluster/)
    assert.match(localStatus.conflict(members) ?? '', /b votes in another cluster/)
    assert.equal(localStatus.conflict(members), undefined)
  })

  it('remembers only the last thousand clusters it reported', () => {
    const localStatus = new LocalStatus('me', undefined, own)
    localStatus.configure({ foundingId: first, voters: ['me'] })
    const other = (i: number) => [member('a', i.toString(16).padStart(32, '0'))]
    for (let i = 0; i < 1_025; i++) assert.ok(localStatus.conflict(other(i)))
    assert.equal(localStatus.conflict(other(1)), undefined)
    assert.ok(localStatus.conflict(other(0)))
  })

  it('reports another cluster from within its own', () => {
    const localStatus = new LocalStatus('me', undefined, own)
    localStatus.configure({ foundingId: first, voters: ['me'] })
    assert.equal(localStatus.conflict([member('a', first)]), undefined)
    assert.match(localStatus.conflict([member('a', first), member('b', second)]) ?? '', /b votes/)
  })

  it('joins the cluster with the highest epoch, and switches to it while it has no log', () => {
    const localStatus = new LocalStatus('me', undefined, own)
    assert.equal(localStatus.adopt([member('a', first)]).joined, first)
    const recovered = member('b', second, 'alive', { epoch: 2 })
    const changes = { hasGivenUp: true, mayBootstrap: false, joined: second }
    assert.deepEqual(localStatus.adopt([member('a', first), recovered]), changes)
    assert.equal(localStatus.clusterId, second)
    assert.equal(localStatus.adopt([member('a', first), recovered]).joined, undefined)
    assert.equal(localStatus.clusterId, second)
    const twice = [recovered, member('c', 'aa'.repeat(16), 'alive', { epoch: 2 })]
    const other = new LocalStatus('me', undefined, own)
    assert.equal(
      other.adopt(twice).joined,
      undefined,
      'it joins neither of two clusters with the same epoch',
    )
    assert.equal(other.clusterId, undefined)
  })

  it('reports which of two epochs is outdated, and gossips its own', () => {
    const old = new LocalStatus('me', undefined, own)
    old.configure({ foundingId: first, voters: ['me', 'b'] })
    const recovered = member('b', second, 'alive', { epoch: 2 })
    const text = old.conflict([recovered]) ?? ''
    assert.match(
      text,
      /b votes in another cluster of this name \(f+e.*, epoch 2; this one has epoch 1\)/,
    )
    assert.match(text, /this peer joins that one only after a restart/)
    const next = new LocalStatus('b', undefined, own)
    next.configure({ foundingId: second, epoch: 2, voters: ['b'] })
    assert.match(
      next.conflict([member('me', first)]) ?? '',
      /me joins this one only after a restart/,
    )
    assert.equal(decodeTags(next.tagsIfChanged() ?? new Uint8Array(0)).epoch, 2)
  })

  it('reports each member with another transport once, and again when it comes back', () => {
    const localStatus = new LocalStatus('me', 3, { ...own, transport: 'quic' })
    assert.equal(decodeTags(localStatus.tagsIfChanged() ?? new Uint8Array(0)).transport, 'quic')
    const over = (transport: TransportName, status: MemberStatus = 'alive') => [
      member('me', undefined),
      member('a', undefined, status, { transport }),
    ]
    assert.deepEqual(localStatus.newForeign(over('quic')), [])
    const [foreign] = localStatus.newForeign(over('tcp'))
    assert.equal(foreign?.address, '127.0.0.1:1')
    assert.match(foreign.text, /a at 127\.0\.0\.1:1 has its links over TCP, and th/)
    assert.deepEqual(localStatus.newForeign(over('tcp')), [])
    assert.deepEqual(localStatus.newForeign(over('tcp', 'dead')), [])
    assert.equal(localStatus.newForeign(over('tcp')).length, 1)
  })

  it('treats a member with another transport as unreachable, and opens no link to it', () => {
    const localStatus = new LocalStatus('me', 3, own)
    const quic = [member('a', undefined, 'alive', { transport: 'quic' })]
    assert.equal(localStatus.hasReachableMember(quic), false)
    assert.deepEqual([...localStatus.wantedLinks(quic)], [])
    const both = [...quic, member('b', undefined)]
    assert.equal(localStatus.hasReachableMember(both), true)
    assert.deepEqual([...localStatus.wantedLinks(both)], ['b'])
  })

  it('does not bootstrap a second cluster beside one with another transport', () => {
    const localStatus = new LocalStatus('me', 3, own)
    localStatus.adopt([member('a', first, 'alive', { transport: 'quic' })])
    const tags = localStatus.tagsIfChanged()
    assert.equal(tags === undefined ? undefined : decodeTags(tags).expect, undefined)
  })

  it('reads the priorities of voters from their tags, uses 0 for unknown voters, and omits other peers', () => {
    const localStatus = new LocalStatus('me', undefined, { ...own, priority: -5 })
    const members = [
      member('a', first, 'alive', { priority: 7 }),
      member('b', first, 'dead', { priority: 100 }),
    ]
    const memberOf = (id: string) => members.find((one) => one.id === id)
    const priorities = localStatus.priorities(['a', 'me', 'x'], memberOf)
    assert.deepEqual(Object.fromEntries(priorities), { a: 7, me: -5, x: 0 })
    const tags = localStatus.tagsIfChanged()
    assert.equal(tags === undefined ? undefined : decodeTags(tags).priority, -5)
    const beyond = member('c', first, 'alive', { priority: 101 })
    assert.equal(
      localStatus.priorities(['c'], () => beyond).get('c'),
      0,
      'a value out of range is ignored',
    )
  })
})
