import assert from 'node:assert/strict'
import { mkdtempSync, rmSync } from 'node:fs'
import { tmpdir } from 'node:os'
import { join } from 'node:path'
import { mayBeWorker } from '@quorate/test-support/each-thread'
import { onEachTransport } from '@quorate/test-support/each-transport'
import {
  bootstrapPeers,
  bytes,
  createPeer,
  stopAll,
  text,
  uniqueCluster,
} from '@quorate/test-support/peers'
import { within } from '@quorate/test-support/until'
import type { Cursor, Peer } from 'quorate'

onEachTransport('watches of a live cluster', function (transport) {
  this.timeout(60_000)
  let peers: Peer[] = []

  before(async () => {
    peers = await bootstrapPeers(
      3,
      { cluster: uniqueCluster('watches'), transport },
      transport === 'tcp' ? 2 : 0,
    )
  })

  after(() => stopAll(peers))

  it('every peer sees every change once, in one order', async () => {
    const changes = 300
    const watches = peers.map((peer) => peer.state.watch('/order', { recursive: true }))
    const writes = peers.map(async (peer, i) => {
      for (let n = 0; n < changes / 3; n++) await peer.state.set(`/order/${i}/${n}`, bytes(`${n}`))
    })
    const seen = await Promise.all(
      watches.map(async (watch) => {
        const paths: string[] = []
        let revision = 0
        for await (const batch of watch) {
          assert.equal(batch.type, 'changes')
          assert.ok(batch.cursor.revision > revision, 'revisions only grow')
          revision = batch.cursor.revision
          for (const { path } of batch.changes) paths.push(path)
          if (paths.length >= changes) return paths
        }
        return paths
      }),
    )
    await Promise.all(writes)
    assert.equal(new Set(seen[0]).size, changes)
    assert.deepEqual(seen[1], seen[0])
    assert.deepEqual(seen[2], seen[0])
  })

  it('a consumer that is too slow gets one resync, and from there misses nothing', async () => {
    const [writer, watcher] = peers
    assert.ok(writer !== undefined && watcher !== undefined)
    const watch = watcher.state.watch('/fast', { recursive: true })
    const view = new Map<string, string | undefined>()
    let resyncs = 0
    let revision = 0

    // The watch is not read while far more is written than it can queue.
    const writes = 5_000
    const inFlight = 100
    for (let n = 0; n < writes; n += inFlight) {
      await Promise.all(
        Array.from({ length: inFlight }, (_, i) =>
          writer.state.set(`/fast/${(n + i) % 50}`, bytes(String(n + i))),
        ),
      )
    }
    await writer.state.delete('/fast/0')
    await writer.state.set('/fast/last', bytes('done'))
    // Otherwise its replica might catch up meanwhile, faster than any consumer can read.
    await watcher.state.sync()

    const consume = async () => {
      for await (const batch of watch) {
        assert.ok(batch.cursor.revision > revision, 'revisions only grow')
        revision = batch.cursor.revision
        if (batch.type === 'resync') {
          resyncs++
          view.clear()
          for (const { path, value } of batch.entries) view.set(path, text(value))
        } else {
          for (const change of batch.changes) {
            if (change.type === 'delete') view.delete(change.path)
            else view.set(change.path, text(change.value))
          }
        }
        if (view.has('/fast/last')) return
      }
    }
    await within('it has seen the last write', consume())
    assert.equal(resyncs, 1, 'one explicit resync, never a silent gap')
    const { names } = watcher.state.local.children('/fast')
    assert.deepEqual([...view.keys()].sort(), names.map((name) => `/fast/${name}`).sort())
    for (const [path, value] of view) {
      assert.equal(value, text(watcher.state.local.get(path)?.value))
    }
  })

  it('a watch resumes from a cursor, and ends with its signal', async () => {
    const [writer, watcher] = peers
    assert.ok(writer !== undefined && watcher !== undefined)
    const { cursor } = await watcher.state.children('/')
    await writer.state.set('/resumed', bytes('1'))
    await writer.state.set('/resumed', bytes('2'))
    await watcher.state.sync()

    const end = new AbortController()
    const versions: (number | undefined)[] = []
    const reason = new Error('enough')
    const consume = async () => {
      const { signal } = end
      for await (const batch of watcher.state.watch('/resumed', { from: cursor, signal })) {
        assert.equal(batch.type, 'changes')
        for (const change of batch.changes) versions.push(change.version)
        if (versions.length === 2) end.abort(reason)
      }
    }
    await assert.rejects(within('the watch ends', consume()), reason)
    assert.deepEqual(versions, [1, 2])
  })

  it('10,000 watches on one peer each get their own changes, and leak nothing when they end', async () => {
    const [writer, watcher] = peers
    assert.ok(writer !== undefined && watcher !== undefined)
    const openAt = () => (watcher.inspect() as { watches: number }).watches
    const before = openAt()
    const count = 10_000
    const end = new AbortController()
    const ofAll = { recursive: true, signal: end.signal }
    const alike = Array.from({ length: count / 2 }, () => watcher.state.watch('/many', ofAll))
    const single = Array.from({ length: count / 2 }, (_, i) => watcher.state.watch(`/many/${i}`))
    assert.equal(openAt() - before, count)
    const first = alike.map(async (watch) => {
      const { value } = await watch.next()
      return value?.type === 'changes' ? value.changes[0]?.path : undefined
    })
    const own = single[7]?.next()
    await writer.state.set('/many/7', bytes('for one, and for all'))
    const seen = await within('each watch on all keys gets the change', Promise.all(first))
    assert.deepEqual(new Set(seen), new Set(['/many/7']))
    assert.equal((await own)?.value?.type, 'changes')

    end.abort(new Error('enough'))
    await Promise.all(single.map((watch) => watch.return?.()))
    assert.equal(openAt(), before)
  })
})

describe('a stored cursor', function () {
  this.timeout(30_000)
  let directory = ''

  before(() => {
    directory = mkdtempSync(join(tmpdir(), 'quorate-cursor-'))
  })

  after(() => rmSync(directory, { recursive: true, force: true }))

  it('names its cluster from the very start of a process run', async () => {
    const own = join(directory, 'compacted')
    const options = {
      cluster: uniqueCluster('cursor'),
      bootstrap: { expect: 1 },
      storage: { directory: own },
    }
    let known = ''
    {
      await using peer = await createPeer(options)
      await within('it is ready', peer.ready())
      // Compacts the log into a snapshot.
      for (let i = 0; i < 40; i++) await peer.state.set('/big', new Uint8Array(1_000_000))
      known = peer.state.cursor.cluster
    }
    for (const worker of mayBeWorker ? [false, true] : [false]) {
      await using peer = await createPeer({ ...options, worker })
      const { cluster, revision } = peer.state.cursor
      assert.ok(revision > 0)
      assert.equal(cluster, known)
      await within('it is ready again', peer.ready())
    }
  })

  it('resumes a watch after the peer restarts', async () => {
    const storage = { directory }
    const options = { cluster: uniqueCluster('cursor'), bootstrap: { expect: 1 }, storage }
    let stored = ''
    {
      await using peer = await createPeer(options)
      await within('it is ready', peer.ready())
      await peer.state.set('/a', bytes('1'))
      stored = JSON.stringify(peer.state.cursor)
      await peer.state.set('/a', bytes('2'))
    }
    await using peer = await createPeer(options)
    const from = JSON.parse(stored) as Cursor
    const early = peer.state.watch('/a', { from })
    await within('it is ready again', peer.ready())
    await peer.state.set('/a', bytes('3'))
    for (const watch of [early, peer.state.watch('/a', { from })]) {
      for (const version of [2, 3]) {
        const { value: batch } = await within('there is a batch', watch.next())
        assert.equal(batch.type, 'changes')
        assert.deepEqual([batch.changes.length, batch.changes[0].version], [1, version])
      }
    }
  })
})
