/** A deploy deletes the storage directories of running replicas. */
import assert from 'node:assert/strict'
import { once } from 'node:events'
import { mkdtempSync, rmSync } from 'node:fs'
import { tmpdir } from 'node:os'
import { join } from 'node:path'
import { mayBeWorker } from '@quorate/test-support/each-thread'
import { createPeer, leaderOf, stopAll, uniqueCluster } from '@quorate/test-support/peers'
import { until, within } from '@quorate/test-support/until'
import { run } from '../command/run.ts'

describe('replicas whose directories are deleted', function () {
  this.timeout(120_000)
  let root = ''
  let peers = []

  async function startThree(cluster) {
    const start = (name) =>
      createPeer({
        cluster,
        name,
        worker: name === 'c' && mayBeWorker,
        bootstrap: { expect: 3 },
        storage: { directory: join(root, name) },
      })
    peers = await Promise.all(['a', 'b', 'c'].map(start))
    await within('they are ready', Promise.all(peers.map((peer) => peer.ready())), 30_000)
  }

  async function deleteDirectoryOf(peer) {
    const full = once(peer, 'storage:full')
    rmSync(join(root, peer.name), { recursive: true })
    const [{ error }] = await within('it notices', full, 10_000)
    assert.equal(error.data.problem, 'deleted')
    assert.match(error.message, /deleted.*quorate backup/)
  }

  beforeEach(() => {
    root = mkdtempSync(join(tmpdir(), 'quorate-deleted-'))
  })

  afterEach(async () => {
    await stopAll(peers)
    rmSync(root, { recursive: true })
  })

  it('give up the leadership while the others can write', async () => {
    await startThree(uniqueCluster('deleted'))
    const leader = await leaderOf(peers)
    await deleteDirectoryOf(leader)
    await until('another peer leads', () => peers.some((one) => one !== leader && one.isLeader))
    await within('a write', leader.state.text.set('/a', 'kept'))
  })

  it('refuse writes as a majority, and keep their keys for a backup', async () => {
    const cluster = uniqueCluster('deleted')
    await startThree(cluster)
    await peers[0].state.text.set('/early', 'kept')
    await Promise.all(peers.map(deleteDirectoryOf))
    await until('the quorum is lost', () => peers.every(({ quorum }) => !quorum.isAvailable))
    await assert.rejects(peers[0].state.text.set('/late', 'lost'), {
      code: 'ERR_QUORATE_DISK_FULL',
    })

    const file = join(root, 'keys.backup')
    const backup = await run(peers[0], 'backup', file)
    assert.equal(backup.code, 0, backup.stderr)
    await stopAll(peers)
    await startThree(cluster)
    const restore = await run(peers[0], 'restore', file)
    assert.equal(restore.code, 0, restore.stderr)
    assert.equal((await peers[0].state.text.get('/early'))?.value, 'kept')
  })
})
