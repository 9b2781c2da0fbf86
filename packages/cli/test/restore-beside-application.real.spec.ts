/** A restore without `--replace`, while the application puts items and writes keys. */
import assert from 'node:assert/strict'
import { createPeer } from '@quorate/peer'
import { queue } from '@quorate/recipes'
import { capture } from '../src/backup/capture.ts'
import { restoreOwner } from '../src/backup/markers.ts'
import { restore } from '../src/backup/restore.ts'
import { accessTo } from '../src/backup/writing.ts'

async function readyPeer() {
  const local = { listen: { host: '127.0.0.1' }, discovery: { lan: false } }
  const peer = await createPeer({ cluster: 'beside', bootstrap: { expect: 1 }, ...local })
  await peer.ready()
  return peer
}

const ask = (request) => request({ signal: AbortSignal.timeout(30_000) })
const mails = (peer) => queue(peer, 'mails').text
const valuesOf = async (peer) => (await mails(peer).list()).map(({ value }) => value)
const saved = ['old 1', 'old 2', 'old 3', 'old with id', 'old delayed']
const record = '/recipes/schedules/nightly'

for (const isKeysOnly of [false, true]) {
  describe(`A restore of ${isKeysOnly ? 'keys' : 'nodes'} beside the application`, function () {
    this.timeout(120_000)
    let backup = {}

    before(async () => {
      await using old = await readyPeer()
      await Promise.all(saved.slice(0, 3).map((value) => mails(old).put(value)))
      await mails(old).put(saved[3], { id: 'a' })
      await mails(old).put(saved[4], { delayMs: 3_600_000 })
      for (const path of ['/a', '/b', record]) await old.state.text.set(path, 'saved')
      const { cluster: clusterId, epoch, revision } = old.state.cursor
      const header = { clusterId, epoch, revision, sequence: 0, hasVersions: true }
      backup = { ...capture(accessTo(old).view.state.replica), header, sha256: 'ab'.repeat(32) }
    })

    const restoreTo = (peer, asking = ask) =>
      restore({ peer, backup, ask: asking, progress() {}, mayReplace: false, isKeysOnly })

    /** Runs `check` on a new cluster for each request of a restore, with `act` just before that one. */
    async function atEachRequest(act, check) {
      for (let [at, hasActed] = [0, true]; hasActed; at++) {
        await using peer = await readyPeer()
        let requests = 0
        hasActed = false
        const racing = async (request) => {
          if (requests++ === at) await act(peer).finally(() => (hasActed = true))
          return await ask(request)
        }
        await check(
          peer,
          () => restoreTo(peer, racing),
          () => hasActed,
        )
      }
    }

    it('loses neither a saved item nor one that is put before any of its requests', async () => {
      const added = ['new 1', 'new 2', 'new with id']
      const put = async (peer) => {
        for (const value of added)
          await mails(peer).put(value, value.endsWith('id') ? { id: 'b' } : {})
      }
      await atEachRequest(put, async (peer, run, hasActed) => {
        await run()
        if (!hasActed()) await put(peer)
        const values = await valuesOf(peer)
        const startingWith = (word) => values.filter((value) => value.startsWith(word))
        assert.deepEqual([startingWith('old'), startingWith('new')], [saved, added])
        for (let left = 7; left > 0; left--) await (await mails(peer).take()).done()
        assert.deepEqual(peer.state.local.children('/recipes/queues/mails/taken').names, [])
      })
    })

    it('overwrites no key that is written before any of its requests, and says so', async () => {
      const write = (peer) => peer.state.text.create('/a', 'new').catch(() => {})
      const ends = new Set()
      await atEachRequest(write, async (peer, run) => {
        const watch = peer.state.text.watch('/a')
        const message = await run().then(
          () => '',
          (error) => error.message,
        )
        const [{ value }] = (await watch.next()).value.changes
        assert.equal((await peer.state.text.get('/a')).value, value)
        const end = /pass --replace|1 key of the backup meanwhile, such as \/a;|^$/.exec(message)[0]
        assert.equal(end === '', value === 'saved')
        assert.equal(peer.state.local.get('/b') === undefined, end === 'pass --replace')
        ends.add(end)
      })
      assert.equal(ends.size, 3)
    })

    it('writes no item twice if it is interrupted at any request and repeated', async () => {
      const interrupt = () => Promise.reject(new Error('interrupted'))
      await atEachRequest(interrupt, async (peer, run) => {
        await mails(peer).put('new')
        await run().catch(async () => {
          await peer.state.delete(restoreOwner, { force: true })
          await restoreTo(peer)
        })
        assert.deepEqual((await valuesOf(peer)).sort(), ['new', ...saved].sort())
      })
    })

    it("keeps a running scheduler's record, a pause, and both items of one id", async () => {
      await using peer = await readyPeer()
      await peer.state.text.set(record, 'running')
      await mails(peer).pause()
      await mails(peer).put('new with id', { id: 'a' })
      await restoreTo(peer)
      assert.equal((await peer.state.text.get(record)).value, 'running')
      assert.deepEqual((await valuesOf(peer)).sort(), ['new with id', ...saved].sort())
      assert.equal(await mails(peer).tryTake(), undefined)
    })

    it('refuses a queue that still has the saved items', async () => {
      await using peer = await readyPeer()
      await restoreTo(peer)
      for (const path of ['/a', '/b', restoreOwner]) await peer.state.delete(path, { force: true })
      await assert.rejects(
        restoreTo(peer),
        /already has 3 keys, such as .*items.*nothing has changed/,
      )
    })
  })
}
