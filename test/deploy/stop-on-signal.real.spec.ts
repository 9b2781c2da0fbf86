import assert from 'node:assert/strict'
import { once } from 'node:events'
import { Worker } from 'node:worker_threads'
import { mayBeWorker } from '@quorate/test-support/each-thread'
import { transport } from '@quorate/test-support/each-transport'
import { createPeer, uniqueCluster } from '@quorate/test-support/peers'
import { until } from '@quorate/test-support/until'
import type { Peer, PeerOptions } from 'quorate'
import { type ExampleProcess, exampleStarter } from '../examples/example-process.ts'
import type { Scenario } from './signal-program.ts'

describe('stopOnSignal', function () {
  this.timeout(60_000)
  let witness: Peer
  let cluster: string
  const left = new Set<string>()
  const startProcess = exampleStarter()

  beforeEach(async () => {
    cluster = uniqueCluster('signal')
    // With a single voter, the application's peers are learners, and no test depends on the quorum.
    witness = await createPeer({ cluster, bootstrap: { expect: 1 }, voters: 1 })
    left.clear()
    witness.on('member:leave', ({ member }) => left.add(member.name))
    await witness.ready()
  })

  afterEach(async () => await witness.stop())

  function joining(name: string, worker = false): PeerOptions {
    return { cluster, name, transport, worker, discovery: { lan: false, seeds: [witness.address] } }
  }

  async function start(scenario: Scenario, ...lines: readonly string[]): Promise<ExampleProcess> {
    const application = startProcess('test/deploy/signal-program.ts', JSON.stringify(scenario))
    for (const line of lines) await application.prints(line)
    return application
  }

  /** A peer that crashes is `dead`. Only one that announced its departure has `left`. */
  async function hasLeft(name: string): Promise<void> {
    await until(`${name} has left`, () => left.has(name))
  }

  for (const signal of ['SIGTERM', 'SIGINT'] as const) {
    it(`stops every peer, also in a worker thread, and then ${signal} ends the process`, async () => {
      const peers = [joining('a'), joining('b', mayBeWorker)]
      const app = await start({ peers }, 'a works', 'b works')
      app.signal(signal)
      assert.deepEqual(await app.ends(), { code: null, signal }, app.output)
      await Promise.all([hasLeft('a'), hasLeft('b')])
      assert.match(app.output, /^started\n(. works\n){2}(stopped\n){2}$/)
    })
  }

  it('ends the process without an error while ready() waits', async () => {
    const alone = { cluster: uniqueCluster('alone'), transport, discovery: { lan: false } }
    const app = await start({ peers: [alone, { ...alone, worker: mayBeWorker }] }, 'started')
    app.signal('SIGTERM')
    assert.deepEqual(await app.ends(), { code: null, signal: 'SIGTERM' }, app.output)
    assert.equal(app.output, 'started\n')
  })

  it('ends the process at a later signal, when stopping takes long', async () => {
    const options = { cluster: uniqueCluster('slow'), transport, bootstrap: { expect: 2 } }
    const other = await start({ peers: [{ ...options, name: 'a' }] })
    const app = await start({ peers: [{ ...options, name: 'b' }] }, 'b works')
    // Without the other voter, the peer cannot close its session.
    other.signal('SIGSTOP')
    await until('the process ends', () => {
      app.signal('SIGINT')
      return app.exit
    })
    assert.deepEqual(app.exit, { code: null, signal: 'SIGINT' })
    assert.doesNotMatch(app.output, /stopped/)
  })

  it("leaves the exit to the application's own handler", async () => {
    const app = await start({ peers: [joining('a')], handler: 'closes the server' }, 'a works')
    app.signal('SIGTERM')
    assert.deepEqual(await app.ends(), { code: 0, signal: null }, app.output)
    assert.match(app.output, /server closed/)
    await hasLeft('a')
  })

  it('finishes stopping when a handler sends the signal again', async () => {
    const app = await start({ peers: [joining('a')], handler: 'sends the signal again' }, 'a works')
    app.signal('SIGTERM')
    assert.deepEqual(await app.ends(), { code: null, signal: 'SIGTERM' }, app.output)
    await hasLeft('a')
  })

  it("does not hide the application's own uncaught errors", async () => {
    const app = await start({ peers: [joining('a')], handler: 'throws' }, 'a works')
    app.signal('SIGTERM')
    assert.deepEqual(await app.ends(), { code: 1, signal: null }, app.output)
    assert.match(app.output, /a bug in the handler/)
  })

  it('ends the process beside signal-exit, whose hooks run', async () => {
    const app = await start({ peers: [joining('a')], hasExitHook: true }, 'a works')
    app.signal('SIGTERM')
    assert.deepEqual(await app.ends(), { code: null, signal: 'SIGTERM' }, app.output)
    assert.match(app.output, /exit hook/)
    await hasLeft('a')
  })

  it('keeps no listener after a stop or a failed start', async () => {
    const counts = () => [process.listenerCount('SIGTERM'), process.listenerCount('SIGINT')]
    const before = counts()
    const peer = await createPeer({ ...joining('a'), stopOnSignal: true })
    assert.deepEqual(
      counts(),
      before.map((count) => count + 1),
    )
    await peer.stop()
    assert.deepEqual(counts(), before)
    const listen = { port: Number(witness.address.split(':')[1]) }
    await assert.rejects(createPeer({ cluster, listen, stopOnSignal: true }), {
      code: 'ERR_QUORATE_ADDRESS_IN_USE',
    })
    assert.deepEqual(counts(), before)
  })

  it("is refused in the application's worker thread, which receives no signals", async () => {
    const url = JSON.stringify(import.meta.resolve('quorate'))
    const code = `import(${url})
      .then(({ createPeer }) => createPeer({ cluster: 'a', stopOnSignal: true }))`
    const [error] = await once(new Worker(code, { eval: true }), 'error')
    assert.match(error.message, /^stopOnSignal must be false in a worker thread/)
  })
})
