import assert from 'node:assert/strict'
import { mkdtempSync, readFileSync, rmSync } from 'node:fs'
import { createRequire } from 'node:module'
import { tmpdir } from 'node:os'
import { join } from 'node:path'
import { uniqueCluster } from '@quorate/test-support/peers'
import { until } from '@quorate/test-support/until'
import { exampleStarter } from '../examples/example-process.ts'

const urlOf = (name: string) => JSON.stringify(import.meta.resolve(name))

describe('a process with stopOnSignal', function () {
  this.timeout(90_000)
  const startProcess = exampleStarter()
  const bySignal = { code: null, signal: 'SIGTERM' }

  /** Runs `code` beside a ready `peer`, and sends SIGTERM when it prints "works". */
  async function signalled(code: string, stopOnSignal = 'true', prefix: string[] = []) {
    const program = `
      import { once } from 'node:events'
      import { createPeer } from ${urlOf('quorate')}
      import { healthChecks } from ${urlOf('quorate/metrics')}
      import { lock } from ${urlOf('quorate/recipes')}
      const peer = await createPeer({
        cluster: '${uniqueCluster('end')}',
        bootstrap: { expect: 1 },
        discovery: { lan: false },
        stopOnSignal: ${stopOnSignal},
      })
      await peer.ready()
      const untilSignal = () => (console.log('works'), once(peer.jobs.draining, 'abort'))
      ${code}`
    const app = startProcess({ program: '--eval', env: {}, prefix }, program)
    await app.prints('works')
    const children = `/proc/${app.pid}/task/${app.pid}/children`
    process.kill(prefix.length > 0 ? Number(readFileSync(children, 'utf8')) : app.pid, 'SIGTERM')
    return app
  }

  it('lets pino flush the last lines of a job', async () => {
    const folder = mkdtempSync(join(tmpdir(), 'quorate-flush-'))
    const [direct, threaded] = ['direct', 'threaded'].map((name) => join(folder, name))
    try {
      const app = await signalled(`
        import pino from ${urlOf('pino')}
        const streams = [
          pino.destination({ dest: ${JSON.stringify(direct)}, sync: false, minLength: 4096 }),
          pino.transport({ target: 'pino/file', options: { destination: ${JSON.stringify(threaded)} } }),
        ]
        const loggers = streams.map((stream) => pino(stream))
        await Promise.all(streams.map((stream) => once(stream, 'ready')))
        await lock(peer, 'job').run(async () => {
          await untilSignal()
          for (let i = 0; i < 20; i++) for (const logger of loggers) logger.info('charged')
        })`)
      assert.deepEqual(await app.ends(), bySignal, app.output)
      for (const log of [direct, threaded]) {
        assert.equal(readFileSync(log, 'utf8').match(/charged/g)?.length, 20, log)
      }
    } finally {
      rmSync(folder, { recursive: true })
    }
  })

  it('calls each exit listener once, although one throws, and then the hooks of signal-exit', async () => {
    const signalExit = createRequire(import.meta.resolve('jest')).resolve('signal-exit')
    const app = await signalled(`
      import hooks from ${JSON.stringify(signalExit)}
      ;(hooks.onExit ?? hooks)((code, signal) => console.log('hook', code, signal))
      process.on('exit', (code) => console.log('first', code))
      process.on('exit', () => { throw new Error('a bug') })
      process.once('exit', () => console.log('last'))
      await untilSignal()`)
    assert.deepEqual(await app.ends(), bySignal, app.output)
    const lines = app.output.match(/^(first|last|hook).*/gm)
    assert.deepEqual(lines, ['first 143', 'last', 'hook null SIGTERM'])
    assert.match(app.output, /a listener of exit failed: Error: a bug/)
  })

  it('ends by its signal although an exit listener calls process.exit()', async () => {
    const app = await signalled(`
      process.on('exit', () => { console.log('first'); process.exit(3) })
      process.on('exit', () => console.log('last'))
      await untilSignal()`)
    assert.deepEqual(await app.ends(), bySignal, app.output)
    assert.equal(app.output, 'works\nfirst\nlast\n')
  })

  it('calls the exit listeners at a second signal too', async () => {
    const app = await signalled(
      `process.on('exit', () => console.log('exit'))
      peer.jobs.begin('endless')
      await untilSignal()`,
      '{ drainMs: 600_000 }',
    )
    await until('the process ends', () => {
      app.signal('SIGTERM')
      return app.exit
    })
    assert.deepEqual([app.exit, app.output], [bySignal, 'works\nexit\n'])
  })

  it("calls them once as a container's first process", async function () {
    if (process.platform !== 'linux' || process.getuid() !== 0) this.skip()
    const code = `process.on('exit', () => console.log('exit')); await untilSignal()`
    const app = await signalled(code, 'true', ['unshare', '--pid', '--fork'])
    assert.deepEqual([await app.ends(), app.output], [{ code: 143, signal: null }, 'works\nexit\n'])
  })

  it('is live but not ready from the signal on, and keeps its peer for afterDrain', async () => {
    const app = await signalled(
      `const health = healthChecks(peer)
      async function report() {
        const { status, isLive, isReady } = await health.check()
        console.log(status, isLive, isReady)
      }
      await report()
      await untilSignal()
      // As at the end of a block with \`await using peer\`.
      await peer[Symbol.asyncDispose]()`,
      `{
        close: [() => report()],
        afterDrain: [() => report(), () => peer.state.text.set('/a', ''), () => console.log('wrote')],
      }`,
    )
    assert.deepEqual(await app.ends(), bySignal, app.output)
    const stopping = 'stopping true false\n'
    assert.equal(app.output, `running true true\nworks\n${stopping}${stopping}wrote\n`)
  })

  it('calls afterDrain once for a peer that opens while another stops', async () => {
    const app = await signalled(`
      const stop = peer.stop.bind(peer)
      const closeSlowly = () => new Promise((resolve) => setTimeout(resolve, 1_000))
      peer.stop = async () => {
        await createPeer({
          cluster: '${uniqueCluster('late')}',
          discovery: { lan: false },
          stopOnSignal: { afterDrain: [() => console.log('closes'), closeSlowly] },
        })
        await stop()
      }
      await untilSignal()`)
    assert.deepEqual(await app.ends(), bySignal, app.output)
    assert.equal(app.output.match(/^closes$/gm)?.length, 1, app.output)
  })

  it('is not ready while it only drains', async () => {
    const app = await signalled(`await lock(peer, 'job').run(async () => {
      await untilSignal()
      console.log((await healthChecks(peer).check()).status)
    })`)
    assert.deepEqual([await app.ends(), app.output], [bySignal, 'works\nstopping\n'])
  })

  it('warns once if another listener leaves it running', async () => {
    const app = await signalled(`
      const other = { cluster: '${uniqueCluster('other')}', discovery: { lan: false } }
      await createPeer({ ...other, stopOnSignal: true })
      const timer = setInterval(() => {}, 1_000)
      const write = process.stderr.write.bind(process.stderr)
      process.stderr.write = (text) => (/still runs/.test(text) && clearInterval(timer), write(text))
      process.once('SIGTERM', function flushTraces() {})
      await untilSignal()`)
    assert.deepEqual(await app.ends(), { code: 0, signal: null }, app.output)
    const warning = /still runs 5000 ms .* another listener of SIGTERM \(flushTraces\)/g
    assert.equal(app.output.match(warning)?.length, 1, app.output)
  })
})
