import assert from 'node:assert/strict'
import { setTimeout as sleep } from 'node:timers/promises'
import { decodeTags } from '@quorate/cluster'
import { mayBeWorker } from '@quorate/test-support/each-thread'
import { transport } from '@quorate/test-support/each-transport'
import { createPeer, uniqueCluster } from '@quorate/test-support/peers'
import { until } from '@quorate/test-support/until'
import type { Peer, PeerOptions } from 'quorate'
import { lock } from 'quorate/recipes'
import { type ExampleProcess, exampleStarter } from '../examples/example-process.ts'

describe('stopOnSignal with a job in progress', function () {
  this.timeout(60_000)
  let witness: Peer
  let cluster: string
  const startProcess = exampleStarter()

  beforeEach(async () => {
    cluster = uniqueCluster('drain')
    witness = await createPeer({ cluster, bootstrap: { expect: 1 }, voters: 1 })
    await witness.ready()
  })

  afterEach(async () => await witness.stop())

  async function working(more: Partial<PeerOptions>, program = 'drain'): Promise<ExampleProcess> {
    const discovery = { lan: false, seeds: [witness.address] }
    const options = { cluster, transport, discovery, stopOnSignal: true, ...more }
    const app = startProcess(`test/deploy/${program}-program.ts`, JSON.stringify({ options }))
    await app.prints('works')
    return app
  }

  async function signalled(more: Partial<PeerOptions>): Promise<ExampleProcess> {
    const app = await working(more)
    app.signal('SIGTERM')
    return app
  }

  async function finishesItsJob(app: ExampleProcess): Promise<void> {
    await app.prints('refused')
    assert.equal(await lock(witness, 'job').tryAcquire(), undefined)
    app.signal('SIGUSR2')
    assert.deepEqual(await app.ends(), { code: null, signal: 'SIGTERM' }, app.output)
    assert.equal(app.output, 'works\nrefused\nfinished\n')
  }

  it('lets the job finish under its lock, also with a worker thread', async () => {
    await finishesItsJob(await signalled({ worker: mayBeWorker }))
  })

  for (const [what, act, end] of [
    ['its primary disconnects it', (app) => app.signal('SIGHUP'), 'ended with 0\n'],
    ['SIGTERM ends its primary', (app) => app.signal('SIGTERM'), ''],
    ['SIGTERM reaches it and its primary', (app) => app.signalGroup('SIGTERM'), ''],
    [
      'SIGTERM follows the disconnect',
      async (app, pid) => {
        app.signal('SIGHUP')
        await app.prints('refused')
        process.kill(pid, 'SIGTERM')
      },
      'ended with SIGTERM\n',
    ],
  ]) {
    it(`drains and ends a worker of node:cluster when ${what}`, async () => {
      const app = await working({}, 'cluster')
      const pid = Number(/worker (\d+)/.exec(app.output)[1])
      await act(app, pid)
      await app.prints('refused')
      assert.equal(await lock(witness, 'job').tryAcquire(), undefined)
      process.kill(pid, 'SIGUSR2')
      // The output ends only when the worker has ended too.
      await app.ends()
      assert.equal(app.output, `worker ${pid}\nworks\nrefused\nfinished\n${end}`)
    })
  }

  it('keeps the last voter from stopping until the job has finished', async () => {
    await witness.stop()
    cluster = uniqueCluster('drain')
    witness = await createPeer({ cluster, bootstrap: { expect: 1 }, worker: mayBeWorker })
    await witness.ready()
    const app = await working({ voter: false, worker: mayBeWorker })
    app.signal('SIGTERM')
    await app.prints('refused')
    await until('the witness knows of the drain', () =>
      witness.members.list().some(({ tags }) => decodeTags(tags).isDraining === true),
    )
    await witness.drain()
    const stopped = witness.stop().then(() => 'stopped')
    assert.equal(await Promise.race([stopped, sleep(600, 'stays')]), 'stays')
    app.signal('SIGUSR2')
    await stopped
    await app.ends()
    assert.equal(app.output, 'works\nrefused\nfinished\n')
  })

  it('aborts the job after drainMs, and says so', async () => {
    const app = await signalled({ stopOnSignal: { drainMs: 50 } })
    assert.deepEqual(await app.ends(), { code: null, signal: 'SIGTERM' }, app.output)
    assert.match(app.output, /aborted by ERR_QUORATE_DRAINING/)
    assert.match(app.output, /deadline of 50 ms, and aborts lock "job"/)
  })

  it('ends the process at a later signal', async () => {
    const app = await signalled({ stopOnSignal: { drainMs: 600_000 } })
    await app.prints('refused')
    await until('the process ends', () => {
      app.signal('SIGINT')
      return app.exit
    })
    assert.deepEqual([app.exit?.signal, app.output], ['SIGINT', 'works\nrefused\n'])
  })

  it('refuses a bad deadline', async () => {
    for (const stopOnSignal of [{ drainMs: -1 }, { timeoutMs: 5 }, 5_000, null] as never[]) {
      const refusal = { code: 'ERR_QUORATE_OPTION', message: /^stopOnSignal/ }
      await assert.rejects(createPeer({ cluster, stopOnSignal }), refusal)
    }
  })
})
