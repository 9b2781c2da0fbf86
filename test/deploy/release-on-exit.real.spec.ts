import assert from 'node:assert/strict'
import { mkdtempSync, rmSync } from 'node:fs'
import { tmpdir } from 'node:os'
import { join } from 'node:path'
import { stopAll, uniqueCluster } from '@quorate/test-support/peers'
import { until } from '@quorate/test-support/until'
import { createPeer, type Peer, type PeerOptions } from 'quorate'
import { lock, queue } from 'quorate/recipes'
import { exampleStarter } from '../examples/example-process.ts'

describe('releaseOnExit without crash evidence', function () {
  this.timeout(120_000)
  const startProcess = exampleStarter()
  let peers: Peer[] = []
  let directory = ''

  beforeEach(() => {
    peers = []
    directory = mkdtempSync(join(tmpdir(), 'quorate-release-'))
  })

  afterEach(async () => {
    await stopAll(peers)
    rmSync(directory, { recursive: true, force: true, maxRetries: 5 })
  })

  /** Starts two voters here and the holder as the third, and resolves when the holder has ended. */
  async function endHolder(ending: string, own: Partial<PeerOptions>, hasStorage = false) {
    const cluster = uniqueCluster('release')
    const optionsOf = (name: string): PeerOptions => ({
      cluster,
      secret: 'a secret of sufficient length',
      listen: { host: '127.0.0.1' },
      bootstrap: { expect: 3 },
      crashEvidence: 'off',
      discovery: { lan: false, seeds: peers.map(({ address }) => address) },
      ...(hasStorage && { storage: { directory: join(directory, name) } }),
    })
    for (const name of ['a', 'b']) peers.push(await createPeer(optionsOf(name)))
    const [next] = peers as [Peer]
    const options = { ...optionsOf('holder'), releaseOnExit: true, priority: -1, ...own }
    const holder = startProcess('test/deploy/release-program.ts', JSON.stringify(options), ending)
    await next.ready()
    await queue(next, 'items').json.put('item')
    await holder.prints('holds as')
    const hasRole = () =>
      next.leader !== undefined && holder.output.includes(next.leader.id) === (own.priority === 1)
    await until('the holder has its role', hasRole, 60_000)
    // A voter accepts the notice only if it has applied the holder's session.
    await Promise.all(peers.map(({ state }) => state.sync()))
    holder.signal('SIGUSR2')
    const { code } = await holder.ends()
    await lock(next, 'job').acquire()
    return { code, output: holder.output, next }
  }

  const marks = (name: string) =>
    peers.reduce((sum, peer) => sum + (peer.inspect().marks[name] ?? 0), 0)

  for (const [title, ending, expectedCode, own, hasStorage] of [
    ['a leader after an uncaught exception', 'throw', 1, { priority: 1 }, false],
    ['a follower after an unhandled rejection', 'reject', 1, {}, false],
    ['a leader after process.exit()', 'exit', 7, { priority: 1 }, true],
    ['a follower that is writing to its storage', 'exit-while-writing', 7, {}, true],
  ] as const) {
    it(`frees the lock of ${title}`, async () => {
      const { code, output, next } = await endHolder(ending, own, hasStorage)
      assert.equal(code, expectedCode)
      assert.match(output, /at exit: false false/)
      assert.equal(marks('exit-notice'), 2, output)
      assert.ok(marks('crash-expired') > 0)
      assert.equal(marks('crash-evidence'), 0)
      // In memory, the item of a crashed voter waits for a replacement.
      if (!hasStorage) return
      const attempt = await new Promise((resolve) => {
        queue(next, 'items').json.process((item) => resolve(item.attempt))
      })
      assert.equal(attempt, 2)
    })
  }

  it('gives up the lock in a worker, but sends no notice and says so', async () => {
    const { code, output } = await endHolder('exit', { worker: true, priority: 1 }, true)
    assert.equal(code, 7)
    assert.match(output, /at exit: false false/)
    assert.match(output, /frees no locks, because with worker: true/)
    assert.equal(marks('exit-notice'), 0)
    assert.equal(marks('crash-expired'), 0)
  })

  it('keeps the lock when a program emits the event without exiting', async () => {
    const { output } = await endHolder('emit-then-exit', {})
    assert.match(output, /at exit: true false\s+at exit: false false/)
    assert.equal(marks('exit-notice'), 2, output)
  })

  it('aborts the signal of the lock if a later listener throws and the process goes on', async () => {
    const { code, output } = await endHolder('exit-that-throws', {})
    assert.equal(code, 8, output)
    assert.match(output, /the process goes on/)
  })

  it('listens for the exit only while a peer with the option runs', async () => {
    const listeners = process.listenerCount('exit')
    for (const releaseOnExit of [false, true]) {
      const cluster = uniqueCluster('release')
      peers.push(await createPeer({ cluster, discovery: { lan: false }, releaseOnExit }))
      assert.equal(process.listenerCount('exit'), listeners + Number(releaseOnExit))
    }
    await stopAll(peers)
    assert.equal(process.listenerCount('exit'), listeners)
  })
})
