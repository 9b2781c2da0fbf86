/** Follows "A disk went back in time" in the recovery guide. */
import assert from 'node:assert/strict'
import { cpSync, mkdtempSync, renameSync, rmSync } from 'node:fs'
import { tmpdir } from 'node:os'
import { join } from 'node:path'
import { createPeer, uniqueCluster } from '@quorate/test-support/peers'
import { until } from '@quorate/test-support/until'
import { envOf, start as startCommand } from '../command/run.ts'
import { ofLoad, outcomeOf } from '../doctor/doctor.ts'

describe('two of three voters that were restored from snapshots', function () {
  this.timeout(90_000)
  const peers = []
  let root: string
  let cluster: string
  let warnings: string[]

  async function start(name, options = {}) {
    const warn = (...words) => warnings.push(`${name}: ${JSON.stringify(words)}`)
    const logger = { debug() {}, info() {}, warn, error() {} }
    // A copy of the files stands in for a snapshot of the disk, which would need no `adopt`.
    const storage = { directory: join(root, name), adopt: true }
    const peer = await createPeer({ cluster, name, storage, logger, ...options })
    peers.push(peer)
    return peer
  }

  async function startReady(names, options = {}) {
    const started = await Promise.all(names.map((name) => start(name, options)))
    await Promise.all(started.map((peer) => peer.ready()))
    return started
  }

  const stopAll = () => Promise.all(peers.splice(0).map((peer) => peer.stop()))

  beforeEach(async () => {
    root = mkdtempSync(join(tmpdir(), 'quorate-restored-'))
    cluster = uniqueCluster('restored')
    warnings = []
    await startReady(['a', 'b', 'c'], { bootstrap: { expect: 3 } })
    await stopAll()
    for (const name of 'ab')
      cpSync(join(root, name), join(root, `${name}.old`), { recursive: true })
    const [c] = await startReady(['c', 'a', 'b'])
    await c.state.text.set('/side', 'lost')
    await stopAll()
    for (const name of 'ab') {
      rmSync(join(root, name), { recursive: true })
      renameSync(join(root, `${name}.old`), join(root, name))
    }
    const [a] = await startReady(['a', 'b'])
    await a.state.text.set('/side', 'restored')
    const error = { code: 'ERR_QUORATE_DIVERGED', message: /snapshot.*rename.*quorate recover/ }
    await assert.rejects(startReady(['c']), error)
    await peers.at(-1).stop()
  })

  afterEach(async () => {
    await stopAll()
    rmSync(root, { recursive: true, force: true })
  })

  it('stop the third and warn, and take it in with a new directory', async () => {
    const isWarning = (text) => /^[ab]: .*fencing tokens may have repeated/.test(text)
    await until('the leader warns', () => warnings.some(isWarning))
    renameSync(join(root, 'c'), join(root, 'c.kept'))
    const [c] = await startReady(['c'])
    assert.equal((await c.state.text.get('/side')).value, 'restored')
  })

  it('are named first by status and doctor, until their steps are taken', async () => {
    const env = envOf(peers[0])
    const status = async () => (await startCommand(env, ['status']).done).stdout
    assert.match(
      await status(),
      /^Problem: the log of c contradicts .*\n.*stop c, rename its storage directory, and start it on an empty/,
    )
    const { problems } = await outcomeOf(startCommand(env, ['doctor', '--json', '--skip', ofLoad]))
    assert.deepEqual(
      problems.map(({ check, peers }) => `${check} ${peers[0].name}`),
      ['disks c'],
    )
    renameSync(join(root, 'c'), join(root, 'c.kept'))
    await startReady(['c'])
    assert.match(await status(), /^Cluster/)
  })

  it('join the third after the steps that quorate recover prints', async () => {
    await stopAll()
    const c = await start('c')
    const words = ['recover', 'c', '--accept-data-loss', '--timeout', '3s']
    const { code, stderr } = await startCommand(envOf(c), words).done
    assert.equal(code, 0, stderr)
    assert.match(
      stderr,
      /What to do next:\n.*every other peer, rename its storage directory, and start/,
    )
    for (const name of 'ab') renameSync(join(root, name), join(root, `${name}.kept`))
    for (const peer of await startReady(['a', 'b'], { bootstrap: { expect: 3 } }))
      assert.equal(peer.inspect().cluster.id, c.inspect().cluster.id)
  })

  it('leave its data to the third, from which the cluster recovers', async () => {
    await stopAll()
    await (await start('c')).recover({ acceptDataLoss: true })
    for (const name of 'ab') renameSync(join(root, name), join(root, `${name}.kept`))
    const [a] = await startReady(['a', 'b'])
    assert.equal((await a.state.text.get('/side')).value, 'lost')
  })
})
