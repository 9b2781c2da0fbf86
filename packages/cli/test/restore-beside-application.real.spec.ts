/** A restore without `--replace`, while the application puts items and writes keys. */
import assert from 'node:assert/strict'
import { createPeer } from '@quorate/peer'
import { queue } from '@quorate/recipes'
import { capture } from '../src/backup/capture.ts'
import { queueReceipt, restoreOwner } from '../src/backup/markers.ts'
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
const schedulesOf = async (peer) =>
  (await mails(peer).listSchedules()).map(({ id, value }) => `${id} ${value}`).sort()
const saved = ['old 1', 'old 2', 'old 3', 'old with id', 'old delayed']
const yearly = { schedule: '0 0 1 1 *' }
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
      for (const id of ['kept', 'added']) await mails(old).setSchedule(id, 'saved', yearly)
      for (const path of ['/a', '/b', record]) await old.state.text.set(path, 'saved')
      const { cluster: clusterId, epoch, revision } = old.state.cursor
      const header = { clusterId, epoch, revision, sequence: 0, hasVersions: true }
      backup = { ...capture(accessTo(old).view.state.replica), header, sha256: 'ab'.repeat(32) }
    })

    const restoreTo = (peer, asking = ask, mayReplace = false) =>
      restore({ peer, backup, ask: asking, progress() {}, mayReplace, isKeysOnly })

    /** Runs `check` on a new cluster for each request of a restore, with `act` just before that one. */
    async function atEachRequest(act, check, mayReplace = false) {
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
          () => restoreTo(peer, racing, mayReplace),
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

    for (const mayReplace of [false, true]) {
      it(`runs no item twice if it is interrupted at any request, ${mayReplace ? 'with' : 'without'} --replace`, async () => {
        const interrupt = () => Promise.reject(new Error('interrupted'))
        const check = async (peer, run) => {
          await mails(peer).put('new')
          const handled = []
          await run().catch(async () => {
            while ((await mails(peer).counts()).waiting > 0) {
              const item = await mails(peer).take()
              if (!(mayReplace && item.value === 'new')) handled.push(item.value)
              await item.done()
            }
            await peer.state.delete(restoreOwner, { force: true })
            await restoreTo(peer, ask, mayReplace)
          })
          const wanted = mayReplace ? saved : ['new', ...saved]
          assert.deepEqual([...handled, ...(await valuesOf(peer))], wanted)
        }
        await atEachRequest(interrupt, check, mayReplace)
      })
    }

    it('replaces the items, schedules and pauses of all queues, and says so', async () => {
      await using peer = await readyPeer()
      const other = queue(peer, 'other').text
      for (const jobs of [mails(peer), other]) {
        await jobs.put('new', { id: 'a' })
        await jobs.setSchedule('kept', 'new', yearly)
        await jobs.pause()
      }
      const said = []
      const announce = (text) => said.push(text)
      await restore({ peer, backup, ask, progress() {}, announce, mayReplace: true, isKeysOnly })
      assert.match(said.join(), /delete 1 item and 1 schedule of \S+mails, 1 item .*other/)
      assert.deepEqual(
        [await valuesOf(peer), await schedulesOf(peer)],
        [saved, ['added saved', 'kept saved']],
      )
      assert.equal((await mails(peer).tryTake()).value, saved[0])
      assert.equal(peer.jobs.queues.get('/recipes/queues/other'), undefined)
    })

    it("keeps a running scheduler's record, a pause, a schedule, and both items of one id", async () => {
      await using peer = await readyPeer()
      await peer.state.text.set(record, 'running')
      await mails(peer).pause()
      await mails(peer).put('new with id', { id: 'a' })
      await mails(peer).setSchedule('kept', 'new', yearly)
      await restoreTo(peer)
      assert.deepEqual(await schedulesOf(peer), ['added saved', 'kept new'])
      assert.equal((await peer.state.text.get(record)).value, 'running')
      assert.deepEqual((await valuesOf(peer)).sort(), ['new with id', ...saved].sort())
      assert.equal(await mails(peer).tryTake(), undefined)
    })

    it('refuses to add the items again, whether or not they have run', async () => {
      await using peer = await readyPeer()
      const restoreAgain = async (...paths) => {
        for (const path of ['/a', '/b', restoreOwner, ...paths])
          await peer.state.delete(path, { force: true })
        await assert.rejects(restoreTo(peer), /mails has or had items.*nothing has changed/)
        await peer.state.delete(restoreOwner)
      }
      await restoreTo(peer)
      await restoreAgain(queueReceipt)
      await restoreTo(peer, ask, true)
      await mails(peer).clear()
      await restoreAgain()
    })
  })
}
