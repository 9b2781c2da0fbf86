/**
 * With two of three voters gone, the remaining peers report it, name them, and still serve local
 * reads.
 */
import assert from 'node:assert/strict'
import { mkdtemp, rm } from 'node:fs/promises'
import { tmpdir } from 'node:os'
import { join } from 'node:path'
import { bytes, text, uniqueCluster } from '@quorate/test-support/peers'
import { leaderAmong, PeerProcess } from '@quorate/test-support/processes/peer-process'
import { until, within } from '@quorate/test-support/until'
import type { Inspection, KeyValue, Quorum } from 'quorate'

const ids = (voters: Quorum['missing'] = []) => voters.map(({ id }) => id).sort()

/** An election waits for two disk writes, and counts as a lost quorum after two election timeouts. */
const timing = { electionTimeoutMs: 1_000, sessionTimeoutMs: 10_000 }

describe('quorum', function () {
  this.timeout(60_000)

  let peers: PeerProcess[] = []
  let directory = ''

  beforeEach(async () => {
    directory = await mkdtemp(join(tmpdir(), 'quorate-quorum-'))
  })

  afterEach(async () => {
    for (const peer of peers) await peer.kill()
    peers = []
    await rm(directory, { recursive: true })
  })

  async function start(cluster: string, name: string): Promise<PeerProcess> {
    const storage = { directory: join(directory, name) }
    const bootstrap = { expect: 3 }
    const peer = await PeerProcess.start({ cluster, name, bootstrap, storage, timing })
    peers.push(peer)
    return peer
  }

  it('is lost when two of three voters die, names them, and is regained when one returns', async () => {
    const cluster = uniqueCluster('quorum')
    await Promise.all(['p1', 'p2', 'p3'].map((name) => start(cluster, name)))
    await within('they bootstrap a cluster', Promise.all(peers.map((peer) => peer.ask('ready'))))
    const { others, leader } = await leaderAmong(peers)
    const [left, follower] = others as [PeerProcess, PeerProcess]
    const learner = await PeerProcess.start({ cluster, name: 'learner', timing })
    peers.push(learner)
    await within('the learner joins', learner.ask('ready'))
    await left.ask('state.set', '/a', bytes('kept'))
    await until('the learner has it', async () => text(await valueAt(learner, '/a')) === 'kept')
    const said = (peer: PeerProcess, type: string) => peer.events.filter((e) => e.type === type)

    await leader.kill()
    await leaderAmong([left, follower, learner])
    assert.deepEqual(
      said(left, 'quorum:lost'),
      [],
      'a failover does not count as losing the quorum',
    )
    assert.equal((await left.ask<Quorum>('quorum')).isAvailable, true)
    assert.equal((await left.ask<Quorum>('quorum')).isAvailable, true)
    assert.equal((await left.ask<Inspection>('inspect')).quorum.isAvailable, true)

    await follower.kill()
    for (const peer of [left, learner]) {
      const lost = await until('it emits quorum:lost', () => said(peer, 'quorum:lost')[0])
      assert.deepEqual(ids(lost.payload.missing), [leader.id, follower.id].sort())
      const quorum = await peer.ask<Quorum>('quorum')
      assert.equal(quorum.isAvailable, false)
      assert.equal(quorum.isAvailable, false)
      assert.deepEqual(ids(quorum.missing), [leader.id, follower.id].sort())
      assert.equal(text(await valueAt(peer, '/a')), 'kept', 'local reads go on')
    }

    const refused = await left
      .ask('setWithin', '/a', bytes('never'), 300)
      .then(() => assert.fail('it was written'))
      .catch((error: Error & { code: string; quorum: Quorum }) => error)
    assert.equal(refused.code, 'ERR_QUORATE_OPERATION_ABANDONED')
    for (const { name, id } of [leader, follower]) {
      assert.ok(refused.message.includes(`${name} (${id})`), refused.message)
    }
    assert.deepEqual(ids(refused.quorum.missing), [leader.id, follower.id].sort())

    await start(cluster, follower.name)
    for (const peer of [left, learner]) {
      await until('it emits quorum:regained', () => said(peer, 'quorum:regained')[0])
    }
    await within('it writes again', left.ask('state.set', '/a', bytes('again')))
    assert.equal(said(left, 'quorum:lost').length, 1)
    const { missing } = await left.ask<Quorum>('quorum')
    assert.deepEqual(ids(missing), [leader.id])
  })

  async function valueAt(peer: PeerProcess, path: string): Promise<Uint8Array | undefined> {
    return (await peer.ask<KeyValue | undefined>('state.local.get', path))?.value
  }
})
