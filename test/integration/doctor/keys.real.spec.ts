import assert from 'node:assert/strict'
import { cpSync, mkdtempSync, renameSync, rmSync } from 'node:fs'
import { tmpdir } from 'node:os'
import { join } from 'node:path'
import { onTcpAlone } from '@quorate/test-support/each-transport'
import { bytes, uniqueCluster } from '@quorate/test-support/peers'
import { PeerProcess } from '@quorate/test-support/processes/peer-process'
import { useRelease } from '@quorate/test-support/released'
import { start } from '../command/run.ts'
import { outcomeOf, problemOf } from './doctor.ts'

onTcpAlone('the keys check of quorate doctor', 'one transport is enough', () => {
  const released = useRelease('0.6.0')
  const running = new Set<PeerProcess>()
  const timeoutMs = 180_000
  let cluster: string
  let root: string

  beforeEach(() => {
    cluster = uniqueCluster('keys')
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
  const addOld = (name, options = {}) => add(name, options, released.program())

  async function add(name, options = {}, program?) {
    const storage = { directory: join(root, name), adopt: true }
    const discovery = { lan: false, seeds: seeds() }
    const peer = await PeerProcess.start(
      { cluster, name, storage, discovery, ...options },
      [],
      program,
    )
    running.add(peer)
    return peer
  }

  async function write(peer, folder, count) {
    for (let i = 0; i < count; i++) await peer.ask('state.set', `/${folder}/${i}`, bytes('sale'))
  }

  /** Under 0.6.0, the only voter returns from an image and repeats a term. Then both peers upgrade. */
  async function split(lostWrites, laterWrites) {
    let a = await addOld('a', { bootstrap: { expect: 1 } })
    await write(a, 'shared', 1)
    await kill(a)
    cpSync(join(root, 'a'), join(root, 'image'), { recursive: true })
    a = await addOld('a')
    await write(await addOld('b'), 'lost', lostWrites)
    await kill(...running)
    rmSync(join(root, 'a'), { recursive: true })
    renameSync(join(root, 'image'), join(root, 'a'))
    await write(await addOld('a'), 'later', laterWrites)
    await write(await addOld('b'), 'both', 1)
    await kill(...running)
    const peers = { a: await add('a'), b: await add('b') }
    await peers.b.ask('ready')
    return peers
  }

  for (const [kept, dropped, key] of [
    ['a', 'b', '/later/2'],
    ['b', 'a', '/lost/2'],
  ]) {
    it(`finds a split from 0.6.0, and passes once the guide has kept ${kept}`, async () => {
      const peers = await split(10, 20)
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

  it('does not fail a cluster of an earlier release for the keys that it cannot compare', async () => {
    await write(await addOld('old', { bootstrap: { expect: 1 } }), 'sales', 1)
    const outcome = await outcomeOf(command('doctor', '--json', '--skip', 'tolerance,syncs,stalls'))
    assert.deepEqual([outcome.code, outcome.checks.keys], [0, 'unknown'], JSON.stringify(outcome))
  }).timeout(timeoutMs)

  it('lists an earlier release, and passes for two commands under writes once it is upgraded', async () => {
    const a = await add('a', { bootstrap: { expect: 1 } })
    const old = await addOld('old', { voter: false })
    await write(old, 'sales', 5)
    await (await add('threaded', { worker: true, voter: false })).ask('ready')
    await a.ask('load.open', 100)
    const mixed = await doctor()
    assert.equal(mixed.checks.keys, 'unknown')
    assert.deepEqual(
      mixed.unchecked.filter(({ checks }) => checks.includes('keys')).map(({ reason }) => reason),
      ['old: a release before 0.7.0 cannot hash its keys; upgrade it'],
    )

    await kill(old)
    await (await add('old', { voter: false })).ask('ready')
    for (const outcome of await Promise.all([doctor(), doctor()]))
      assert.equal(outcome.checks.keys, 'ok', JSON.stringify(outcome))
  }).timeout(timeoutMs)
})
