/** Peers whose disks fill up under load and are then freed, with real processes and real disks. */
import assert from 'node:assert/strict'
import { join } from 'node:path'
import { lock, queue } from '@quorate/recipes'
import { bytes, createPeer } from '@quorate/test-support/peers'
import {
  leaderAmong,
  type PeerEvent,
  PeerProcess,
} from '@quorate/test-support/processes/peer-process'
import { restartLimitMs, Trio } from '@quorate/test-support/trials/disk-cluster'
import { timeScale, until, within } from '@quorate/test-support/until'
import type { Inspection, Quorum } from 'quorate'
import { run } from '../command/run.ts'
import { mayMount, SmallDisk } from './small-disk.ts'

const sessionTimeoutMs = 5_000

describe('peers whose disks are full', function () {
  this.timeout(120_000)
  let trio: Trio
  let disks: SmallDisk[]

  before(function () {
    if (mayMount) return
    console.log('    skipped: mounting small disks (tmpfs) needs Linux and root')
    this.skip()
  })

  beforeEach(async () => {
    trio = new Trio()
    disks = [0, 1, 2].map((place) => new SmallDisk(join(trio.root, `p${place}`)))
    await trio.start(0, 1, 2)
  })

  afterEach(async () => {
    await Promise.all(trio.peers.map((peer) => peer.kill()))
    for (const disk of disks) disk.unmount()
    await trio.remove()
  })

  const diskOf = (peer: PeerProcess) => disks[trio.peers.indexOf(peer)] as SmallDisk
  const inspect = (peer: PeerProcess) => peer.ask<Inspection>('inspect')

  async function fill(peer: PeerProcess): Promise<void> {
    diskOf(peer).fill()
    await until(
      `${peer.name} emits storage:full`,
      () => hasEmitted(peer, 'storage:full'),
      restartLimitMs,
    )
    assert.equal((await inspect(peer)).storage, 'disk-full')
  }

  async function free(peer: PeerProcess): Promise<void> {
    diskOf(peer).free()
    await until(
      `${peer.name} emits storage:freed`,
      () => hasEmitted(peer, 'storage:freed'),
      restartLimitMs,
    )
    const { storage, marks } = await inspect(peer)
    assert.equal(storage, 'disk')
    assert.equal(marks['storage-full'], marks['storage-freed'])
  }

  /** A read waits for a leader, and none can be elected while most disks are full. */
  async function reads(peer: PeerProcess, path: string): Promise<void> {
    const read = peer.ask('state.get', path)
    assert.ok(await within(`${peer.name} reads linearizably`, read, restartLimitMs))
  }

  function reported(peer: PeerProcess, type: PeerEvent['type']): PeerEvent[] {
    return peer.events.filter((event) => event.type === type)
  }

  function hasEmitted(peer: PeerProcess, type: 'storage:full' | 'storage:freed'): boolean {
    return reported(peer, type).length > 0
  }

  /** Waits for the next leader. */
  function successorOf(leader: PeerProcess): ReturnType<typeof leaderAmong> {
    return until(
      'another one leads',
      async () => {
        const next = await leaderAmong(trio.peers, restartLimitMs)
        return next.leader !== leader && next
      },
      restartLimitMs,
    )
  }

  /** Kills and restarts all peers at once, and asserts that every acknowledged write is there. */
  async function survivesAll(): Promise<void> {
    const ids = trio.ids()
    await Promise.all(trio.peers.map((peer) => peer.kill()))
    await trio.start(0, 1, 2)
    assert.deepEqual(trio.ids(), ids)
    await trio.hasAll()
  }

  it('a full leader transfers leadership, keeps reading and writing, and later votes again', async () => {
    const { leader, others } = await leaderAmong(trio.peers)
    const session = await leader.ask('state.session.id')
    const end = trio.load()
    await trio.acknowledges(20)
    await fill(leader)
    const next = await successorOf(leader)
    // Its own operations continue, because the other two disks store them.
    await leader.ask('state.create', '/while-full', bytes('x'), { ephemeral: true })
    assert.ok(await leader.ask('state.get', '/while-full'))
    assert.ok(await leader.ask('state.local.get', '/while-full'))
    await trio.acknowledges(50)
    // Past a session timeout it still has its session.
    const { term } = next
    const deadline = () => leader.ask<number>('state.session.deadline')
    const past = (await deadline()) + sessionTimeoutMs
    await until(
      'it is renewed for that long',
      async () => (await deadline()) > past,
      restartLimitMs,
    )
    assert.equal(await leader.ask('state.session.id'), session)
    await free(leader)
    // It is now needed for a majority again, so everything it acknowledges must be on its disk.
    const [away = leader] = others.filter((peer) => peer !== next.leader)
    await away.kill()
    await trio.acknowledges(20)
    await trio.start(trio.peers.indexOf(away))
    assert.ok((await inspect(leader)).term >= term)
    await end()
    await trio.hasAll()
    await survivesAll()
  })

  it('with two of three full, writes stop and reads continue; freeing one resumes writes', async () => {
    const { leader, others } = await leaderAmong(trio.peers)
    const [other = leader] = others
    const end = trio.load()
    await trio.acknowledges(20)
    await fill(leader)
    await successorOf(leader)
    await fill(other)
    const waits = other.ask('setWithin', '/waits', bytes('x'), 1_000)
    await assert.rejects(waits, { code: /^ERR_QUORATE_(OPERATION_ABANDONED|DISK_FULL)$/ })
    const before = trio.acknowledged.size
    for (const peer of trio.peers) {
      const [name = ''] = trio.acknowledged
      assert.ok(await peer.ask('state.local.get', `/written/${name}`))
      await reads(peer, `/written/${name}`)
    }
    assert.equal(trio.acknowledged.size, before, 'nothing is acknowledged by a minority of disks')
    await free(other)
    await trio.acknowledges(20)
    await free(leader)
    await trio.acknowledges(20)
    await end()
    await trio.hasAll()
    await survivesAll()
  })

  it('with a follower and then the leader full, every peer reports that no majority can write, and names the full disks', async () => {
    const { leader, others } = await leaderAmong(trio.peers)
    const [other = leader] = others
    const full = [other, leader]
    await other.ask('state.create', '/given-back', bytes('x'))
    const end = trio.load()
    await trio.acknowledges(20)
    // A voter notices a full disk only when a write needs a new block. If the follower noticed after
    // the leader, it could agree to a transfer and then fail to store its vote, and no leader would be
    // left. The simulator's `mostDisksFull` covers two voters that notice at about the same time.
    await fill(other)
    await fill(leader)
    const ids = full.map(({ id }) => id).sort()
    const fullIn = (voters: Quorum['missing'] = []) =>
      voters.flatMap(({ id, isFull }) => (isFull ? [id] : [])).sort()
    for (const peer of trio.peers) {
      const lost = await until(
        `${peer.name} emits quorum:lost`,
        () => reported(peer, 'quorum:lost')[0],
        restartLimitMs,
      )
      assert.deepEqual(fullIn(lost.payload.missing), ids)
      const { quorum } = await inspect(peer)
      assert.equal(quorum.isAvailable, false)
      assert.deepEqual([...quorum.full].sort(), ids)
      const refused = await within('it refuses', peer.ask('state.set', '/refused', bytes('x')))
        .then(() => assert.fail('it was written'))
        .catch((error: Error & { code: string; quorum?: Quorum }) => error)
      assert.equal(refused.code, 'ERR_QUORATE_DISK_FULL')
      assert.deepEqual(fullIn(refused.quorum?.missing), ids)
      for (const { name, id } of full) {
        assert.ok(refused.message.includes(`${name} (${id}: its disk is full`), refused.message)
      }
      const [name = ''] = trio.acknowledged
      await reads(peer, `/written/${name}`)
    }
    const deleted = other.ask('state.delete', '/given-back')
    await free(other)
    await deleted
    assert.equal(await other.ask('state.get', '/refused'), undefined)
    for (const peer of trio.peers) {
      await until(
        `${peer.name} can write`,
        () => reported(peer, 'quorum:regained')[0],
        restartLimitMs,
      )
    }
    await trio.acknowledges(20)
    await free(leader)
    await end()
    await trio.hasAll()
  })

  it('a peer that joins while two of three are full refuses writes, and waits for its lock and its item', async () => {
    const { others } = await leaderAmong(trio.peers)
    await using early = await createPeer({ cluster: trio.cluster })
    const jobs = queue(early, 'jobs', { capacity: 1 })
    await jobs.put(bytes('x'))
    const end = trio.load()
    await Promise.all(others.map(fill))
    await using late = await createPeer({ cluster: trio.cluster })
    const knows = ({ quorum }: Inspection) => !quorum.isAvailable && quorum.full.length === 2
    await until(
      'both know it',
      () => knows(early.inspect()) && knows(late.inspect()),
      restartLimitMs,
    )
    const status = await run(early, 'status', '--timeout', `${3 * timeScale}s`)
    assert.equal(status.code, 3)
    assert.match(status.stdout, /Free disk space on \S+, \S+, without/)
    const waiting = Promise.all([lock(late, 'report').acquire(), jobs.take()])
    await early.state.sync()
    await assert.rejects(late.state.set('/a', bytes('x')), { code: 'ERR_QUORATE_DISK_FULL' })
    await Promise.all(others.map(free))
    for (const { isHeld } of await within('they have them', waiting, restartLimitMs))
      assert.ok(isHeld)
    await end()
  })

  it('a peer killed with a full disk cannot start until there is space, and loses nothing', async () => {
    const { leader } = await leaderAmong(trio.peers)
    const place = trio.peers.indexOf(leader)
    const end = trio.load()
    await trio.acknowledges(20)
    await fill(leader)
    await trio.acknowledges(20)
    await leader.kill()
    const refused = new PeerProcess(trio.options(place))
    const refusal = await until('it is refused', () => refused.refusal)
    assert.equal(refusal.code, 'ERR_QUORATE_STORAGE')
    assert.match(refusal.message, /No space left.*fix the cause and start (it )?again/)
    await refused.ends()
    disks[place]?.free()
    await trio.start(place)
    assert.equal(trio.peer(place).id, leader.id)
    await trio.acknowledges(20)
    await end()
    await trio.hasAll()
    await survivesAll()
  })
})
