/** What the tools say about lifelines. Real crashes and middleboxes are in test/net/lifelines.real.spec.ts. */
import assert from 'node:assert/strict'
import { execFile } from 'node:child_process'
import { once } from 'node:events'
import { promisify } from 'node:util'
import { Worker } from 'node:worker_threads'
import { onTcpAlone } from '@quorate/test-support/each-transport'
import { bootstrapPeers, createPeer, stopAll, uniqueCluster } from '@quorate/test-support/peers'
import { until } from '@quorate/test-support/until'
import { start } from '../command/run.ts'
import { outcomeOf } from './doctor.ts'

const inThread = `
const { parentPort, workerData: { url, options } } = require('node:worker_threads')
import(url).then(async ({ createPeer }) => {
  const warnings = []
  const logger = { debug() {}, info() {}, error() {}, warn: ({ err }) => warnings.push(err?.message) }
  const peer = await createPeer({ ...options, logger })
  await peer.ready()
  const { watchedBy } = peer.inspect().lifelines
  await peer.stop()
  parentPort.postMessage({ watchedBy, warnings: warnings.filter((text) => /lifelines/.test(text)) })
})`

/** Has no logger, and closes a socket that it is told to reset, as gVisor with host networking does. */
const withoutResets = `
const [url, options] = process.argv.slice(1)
require('node:net').Socket.prototype.resetAndDestroy = function () { return this.destroy() }
import(url).then(async ({ createPeer }) => {
  const peer = await createPeer(JSON.parse(options))
  process.stderr.write = (message) => {
    if (!/lifelines/.test(message)) return
    console.log(JSON.stringify({ message, watchedBy: peer.inspect().lifelines.watchedBy }))
    peer.stop()
  }
})`

onTcpAlone('the state of lifelines', 'lifelines need TCP', function () {
  this.timeout(120_000)
  const cluster = uniqueCluster('lifelines')
  const peers = []
  const seeds = () => peers.slice(0, 3).map(({ address }) => address)
  const env = () => ({ QUORATE_CLUSTER: cluster, QUORATE_SEEDS: seeds().join() })
  const joining = () => ({ cluster, voter: false, discovery: { lan: false, seeds: seeds() } })
  const coverage = () => peers[0].inspect().lifelines.members
  const doctor = () => outcomeOf(start(env(), ['doctor', '--json']))

  before(async () => {
    peers.push(...(await bootstrapPeers(3, { cluster, crashEvidence: 'lifelines' }, 1)))
    const isWatched = (peer) => peer.inspect().lifelines.watchedBy.length === 2
    await until('the voters watch each other', () => peers.every(isWatched))
  })
  after(() => stopAll(peers))

  it('shows in inspect(), status and doctor, with the reason for a peer without the option', async () => {
    await until('all are covered', () => coverage().every(({ isCovered }) => isCovered))
    assert.equal((await doctor()).checks.lifelines, 'ok')
    const plain = await createPeer({ ...joining(), name: 'plain', crashEvidence: 'off' })
    peers.push(plain)
    await plain.ready()
    const { reason } = await until('it is known', () =>
      coverage().find(({ id }) => id === plain.id),
    )
    assert.match(reason, /does not run with crashEvidence: 'lifelines'/)
    const { stdout } = await start(env(), ['status']).done
    assert.match(stdout, /^Lifelines +free the locks of p\d, p\d, p\d at once/m)
    assert.match(stdout, /^No lifelines +plain: it does not run with/m)
    const { problem } = (await doctor()).problems.find(({ check }) => check === 'lifelines')
    assert.match(problem, /the locks of plain may wait for the session timeout/)
  })

  for (const worker of [false, true]) {
    it(`is one warning for a peer that a thread creates with worker: ${worker}`, async () => {
      const options = { ...joining(), crashEvidence: 'lifelines', worker }
      const workerData = { url: import.meta.resolve('quorate'), options }
      const [{ watchedBy, warnings }] = await once(
        new Worker(inThread, { eval: true, workerData }),
        'message',
      )
      assert.deepEqual([watchedBy, warnings.length], [[], 1])
      assert.match(warnings[0], /created in a worker thread/)
    })
  }

  it('is no warning by default, and needs no option on loopback', async () => {
    const workerData = { url: import.meta.resolve('quorate'), options: joining() }
    const [{ warnings }] = await once(new Worker(inThread, { eval: true, workerData }), 'message')
    assert.deepEqual(warnings, [])
    const peer = await createPeer(joining())
    peers.push(peer)
    await until('the voters watch it', () => peer.inspect().lifelines.watchedBy.length === 3)
  })

  it('reaches stderr without a logger, for a peer whose kernel does not reset', async () => {
    const options = JSON.stringify({ ...joining(), crashEvidence: 'lifelines' })
    const words = ['-e', withoutResets, import.meta.resolve('quorate'), options]
    const { stdout } = await promisify(execFile)(process.execPath, words, { timeout: 60_000 })
    const { message, watchedBy } = JSON.parse(stdout)
    assert.match(message, /lifelines cannot show a crash.*a trial on loopback/)
    assert.deepEqual(watchedBy, [])
    assert.ok(peers.every((peer) => !peer.inspect().marks['lifeline-evidence']))
  })

  it('has no lines of quorate lock, whatever its environment says', async () => {
    const evidence = () => peers.map((peer) => peer.inspect().marks['lifeline-evidence'])
    const variables = { ...env(), QUORATE_CRASH_EVIDENCE: 'lifelines' }
    // The program kills the command a moment after lifelines would have opened.
    await start(variables, ['lock', 'report', '--', 'sh', '-c', 'sleep 1; kill -9 $PPID']).done
    const hasCrashed = () => peers[0].inspect().marks['crash-evidence'] > 0
    await until('a refusal has shown the crash', hasCrashed)
    assert.deepEqual(evidence().filter(Boolean), [])
  })
})
