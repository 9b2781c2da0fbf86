import assert from 'node:assert/strict'
import { mkdtempSync, rmSync } from 'node:fs'
import { tmpdir } from 'node:os'
import { join } from 'node:path'
import { setTimeout as sleep } from 'node:timers/promises'
import { decodeTags } from '@quorate/cluster'
import { mayBeWorker } from '@quorate/test-support/each-thread'
import { transport } from '@quorate/test-support/each-transport'
import { createPeer, uniqueCluster } from '@quorate/test-support/peers'
import { until } from '@quorate/test-support/until'
import type { Peer } from 'quorate'
import { queue } from 'quorate/recipes'
import { exampleStarter } from '../examples/example-process.ts'

describe('stopOnSignal with a request in progress', function () {
  this.timeout(90_000)
  const startProcess = exampleStarter()
  let witness: Peer
  let cluster: string
  let folder: string

  beforeEach(async () => {
    cluster = uniqueCluster('close')
    folder = mkdtempSync(join(tmpdir(), 'quorate-close-'))
    witness = await createPeer({ cluster, bootstrap: { expect: 1 }, storage: join(folder, 'a') })
    await witness.ready()
  })

  afterEach(async () => {
    await witness.stop()
    rmSync(folder, { recursive: true })
  })

  function start(more) {
    const discovery = { lan: false, seeds: [witness.address] }
    const options = { cluster, transport, discovery, ...more }
    return startProcess('test/deploy/close-program.ts', JSON.stringify(options))
  }

  async function serving(more) {
    const app = start(more)
    await app.prints(/port \d+\n/)
    const answer = fetch(`http://127.0.0.1:${/port (\d+)/.exec(app.output)[1]}`).then(
      (response) => response.text(),
      () => 'failed',
    )
    await app.prints('request')
    return { app, answer }
  }

  it('lets it take a lock, fetches no more work, and keeps the last voter waiting', async () => {
    const { app, answer } = await serving({ voter: false, worker: mayBeWorker })
    const mails = queue(witness, 'mails').text
    await mails.put('early')
    await app.prints('item early')
    app.signal('SIGTERM')
    await until('the witness knows of the shutdown', () =>
      witness.members.list().some(({ tags }) => decodeTags(tags).isDraining === true),
    )
    await app.prints('scheduler ended')
    await mails.put('late')
    await witness.drain()
    const stopped = witness.stop().then(() => 'stopped')
    assert.equal(await Promise.race([stopped, sleep(1_200, 'stays')]), 'stays')
    app.signal('SIGWINCH')
    assert.equal(await answer, 'locked')
    assert.deepEqual(await app.ends(), { code: null, signal: 'SIGTERM' }, app.output)
    assert.doesNotMatch(app.output, /item late|stopOnSignal/)
  })

  it('answers it after the drain has begun, and keeps the last voter waiting', async () => {
    const { app, answer } = await serving({ voter: false, stopOnSignal: { drainMs: 12_000 } })
    app.signal('SIGTERM')
    await app.prints('so the drain begins')
    await witness.drain()
    const stopped = witness.stop().then(() => 'stopped')
    assert.equal(await Promise.race([stopped, sleep(1_200, 'stays')]), 'stays')
    app.signal('SIGWINCH')
    assert.equal(await answer, 'ERR_QUORATE_DRAINING')
    assert.deepEqual(await app.ends(), { code: null, signal: 'SIGTERM' }, app.output)
  })

  it('begins the drain after half of drainMs, and cuts it off at the deadline', async () => {
    const { app, answer } = await serving({ voter: false, stopOnSignal: { drainMs: 400 } })
    app.signal('SIGTERM')
    assert.deepEqual(await app.ends(), { code: null, signal: 'SIGTERM' }, app.output)
    assert.match(app.output, /close\[1\] has not closed within 200 ms/)
    assert.equal(await answer, 'failed')
  })

  it('ends cleanly if the signal comes before ready()', async () => {
    const app = start({ cluster: uniqueCluster('alone'), discovery: { lan: false } })
    await app.prints('created')
    app.signal('SIGTERM')
    assert.deepEqual(await app.ends(), { code: null, signal: 'SIGTERM' }, app.output)
    assert.equal(app.output, 'created\nclosing\n')
  })

  for (const leaveOn of ['SIGUSR2', 'SIGTERM']) {
    it(`with leaveOn ${leaveOn}, finishes it, gives up the vote and exits`, async () => {
      await using _third = await createPeer({
        cluster,
        storage: join(folder, 'b'),
        discovery: { lan: false, seeds: [witness.address] },
      })
      const { app, answer } = await serving({
        storage: join(folder, 'c'),
        stopOnSignal: { leaveOn },
      })
      await until('three voters', () => witness.quorum.voters.length === 3, 30_000)
      app.signal(leaveOn)
      await app.prints('closing')
      if (leaveOn !== 'SIGTERM') {
        // A supervisor's SIGTERM is then the first one, however late it comes.
        await sleep(1_100)
        app.signal('SIGTERM')
      }
      app.signal('SIGWINCH')
      assert.equal(await answer, 'locked')
      assert.deepEqual(await app.ends(), { code: null, signal: 'SIGTERM' }, app.output)
      await until('it has no vote', () => witness.quorum.voters.length < 3)
    })
  }
})
