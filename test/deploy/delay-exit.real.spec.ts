import assert from 'node:assert/strict'
import { uniqueCluster } from '@quorate/test-support/peers'
import { until } from '@quorate/test-support/until'
import type { PeerOptions } from 'quorate'
import { exampleStarter } from '../examples/example-process.ts'

describe('stopOnSignal beside a handler that calls process.exit()', function () {
  this.timeout(60_000)
  const startProcess = exampleStarter()

  async function signalled(stopOnSignal: PeerOptions['stopOnSignal']) {
    const alone = { bootstrap: { expect: 1 }, discovery: { lan: false } }
    const options = { cluster: uniqueCluster('exit'), ...alone, stopOnSignal }
    const app = startProcess('test/deploy/exit-program.ts', JSON.stringify(options))
    await app.prints('works')
    app.signal('SIGTERM')
    await app.prints('exit called')
    return app
  }

  it('with delayExit, finishes the job, stops, and exits with the code of the call', async () => {
    const app = await signalled({ delayExit: true })
    app.signal('SIGUSR2')
    assert.deepEqual(await app.ends(), { code: 7, signal: null })
    assert.equal(app.output, 'works\nexit called\nfinished\nsame peer: true\n')
  })

  it("with delayExit, exits after the drain's deadline", async () => {
    const app = await signalled({ delayExit: true, drainMs: 50 })
    assert.deepEqual(await app.ends(), { code: 7, signal: null })
    assert.match(app.output, /reached its deadline/)
  })

  it('with delayExit, exits at a second signal', async () => {
    const app = await signalled({ delayExit: true, drainMs: 600_000 })
    await until('the process ends', () => {
      app.signal('SIGTERM')
      return app.exit
    })
    assert.deepEqual(app.exit, { code: 7, signal: null })
    assert.doesNotMatch(app.output, /finished/)
  })

  it('with delayExit, exits if a loop that relies on the exit blocks the event loop', async () => {
    const alone = { bootstrap: { expect: 1 }, discovery: { lan: false } }
    const options = { cluster: uniqueCluster('exit'), ...alone, stopOnSignal: { delayExit: true } }
    const program = `
      const { createPeer } = await import(${JSON.stringify(import.meta.resolve('quorate'))})
      process.on('SIGTERM', () => {})
      const peer = await createPeer(${JSON.stringify(options)})
      await peer.ready()
      console.log('works')
      for (;;) {
        await peer.state.sync().catch(() => process.exit(7))
        if (peer.state.session.isHeld) await new Promise((resolve) => setTimeout(resolve, 1))
      }`
    const app = startProcess('--input-type=module', '--eval', program)
    await app.prints('works')
    app.signal('SIGTERM')
    assert.deepEqual(await app.ends(), { code: 7, signal: null })
  })

  it('without it, exits at once and says what to set', async () => {
    const app = await signalled(true)
    assert.deepEqual(await app.ends(), { code: 7, signal: null })
    assert.match(app.output, /exits before its peer has stopped.*delayExit: true/)
  })
})
