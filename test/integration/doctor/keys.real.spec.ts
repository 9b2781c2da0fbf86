import assert from 'node:assert/strict'
import { mkdirSync, mkdtempSync, renameSync, rmSync } from 'node:fs'
import { tmpdir } from 'node:os'
import { join } from 'node:path'
import { onTcpAlone } from '@quorate/test-support/each-transport'
import { bytes } from '@quorate/test-support/peers'
import { PeerProcess } from '@quorate/test-support/processes/peer-process'
import { start } from '../command/run.ts'
import { unpackDirectory } from '../storage/stored-directories.ts'
import { outcomeOf, problemOf } from './doctor.ts'

onTcpAlone('the keys check of quorate doctor', 'one transport is enough', () => {
  const running = new Set<PeerProcess>()
  const cluster = 'fixture'
  const timeoutMs = 180_000
  let root: string

  beforeEach(() => {
    root = mkdtempSync(join(tmpdir(), 'quorate-keys-'))
  })
  afterEach(async () => {
    await kill(...running)
    rmSync(root, { recursive: true, force: true })
  })

  const seeds = () => [...running].map(({ address }) => address)
  const command = (...words) =>
    start({ QUORATE_CLUSTER: cluster, QUORATE_SEEDS: seeds().join() }, words)
  const doctor = () => outcomeOf(command('doctor', '--json'))
  const kill = (...peers) => Promise.all(peers.map((one) => running.delete(one) && one.kill()))

  async function add(name, options = {}) {
    const storage = { directory: join(root, name), adopt: true }
    const discovery = { lan: false, seeds: seeds() }
    const peer = await PeerProcess.start({ cluster, name, storage, discovery, ...options })
    running.add(peer)
    return peer
  }

  async function write(peer, folder, count) {
    for (let i = 0; i < count; i++) await peer.ask('state.set', `/${folder}/${i}`, bytes('sale'))
  }

  /**
   * Starts two peers on directories that commit 7f43c560 wrote, which did not detect a restored disk.
   * The only voter `a` returned from an image, and repeated a term: only `b` has the keys below `/lost`,
   * and only `a` has all those below `/later`.
   */
  async function split() {
    for (const name of 'ab') {
      mkdirSync(join(root, name))
      unpackDirectory(`6-split-${name}`, join(root, name))
    }
    const peers = { a: await add('a'), b: await add('b') }
    await peers.b.ask('ready')
    return peers
  }

  for (const [kept, dropped, key] of [
    ['a', 'b', '/later/2'],
    ['b', 'a', '/lost/2'],
  ]) {
    it(`finds a split, and passes once the guide has kept ${kept}`, async () => {
      const peers = await split()
      const outcome = await doctor()
      assert.match(problemOf(outcome, 'keys', ['a', 'b']), /keys of a differ from those of b/)
      assert.equal(outcome.code, 7)

      await kill(peers[dropped])
      renameSync(join(root, dropped), join(root, 'old'))
      if (kept === 'b') {
        const { code, stderr } = await command('recover', 'b', '--accept-data-loss').done
        assert.equal(code, 0, stderr)
      }
      const epoch = (await peers[kept].ask('state.cursor.epoch')) + 1
      await peers[kept].ask('advance', { epoch })
      assert.ok(await (await add(dropped)).ask('state.get', key))
      assert.equal((await doctor()).checks.keys, 'ok')
    }).timeout(timeoutMs)
  }

  it('passes for two commands under writes', async () => {
    const a = await add('a', { bootstrap: { expect: 1 } })
    await write(await add('learner', { voter: false }), 'sales', 5)
    await (await add('threaded', { worker: true, voter: false })).ask('ready')
    await a.ask('load.open', 100)
    for (const outcome of await Promise.all([doctor(), doctor()]))
      assert.equal(outcome.checks.keys, 'ok', JSON.stringify(outcome))
  }).timeout(timeoutMs)
})
