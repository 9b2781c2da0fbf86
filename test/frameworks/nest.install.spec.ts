import assert from 'node:assert/strict'
import { createRequire } from 'node:module'
import { join } from 'node:path'
import { uniqueCluster } from '@quorate/test-support/peers'
import { itStartsAndStopsSafely } from '../examples/database-example.ts'
import { exampleStarter } from '../examples/example-process.ts'
import { buildExample, withoutRunner } from './project.ts'
import { stopDuringReport } from './replicas.ts'

describe('the NestJS example', function () {
  this.timeout(600_000)
  const start = exampleStarter()
  let folder: string
  const installed = (name: string) => JSON.stringify(createRequire(`${folder}/`).resolve(name))

  before(async () => {
    folder = await buildExample('nest')
  })

  it('builds, finishes its report after SIGTERM, and leaves the cluster', async () => {
    const program = join(folder, 'dist/main.js')
    const env = { ...withoutRunner, CLUSTER: uniqueCluster('nest'), PORT: '0' }
    const replicas = [1, 2].map(() => start({ program, env }))
    const exit = await stopDuringReport(env.CLUSTER, replicas)
    assert.deepEqual(exit, { code: null, signal: 'SIGTERM' })
  })

  itStartsAndStopsSafely({ program: () => join(folder, 'dist/main.js'), prefix: '/api' })

  for (const [how, stopOnSignal] of Object.entries({
    'that Nest calls': 'false',
    'that stopOnSignal.close calls': '{ close: [() => app.close()] }',
  })) {
    it(`can instead drain and stop in a hook ${how}`, async () => {
      const program = `
        import { setTimeout as sleep } from 'node:timers/promises'
        import { Module } from ${installed('@nestjs/common')}
        import { NestFactory } from ${installed('@nestjs/core')}
        import { createPeer } from 'quorate'
        import { lock } from 'quorate/recipes'
        const options = { cluster: '${uniqueCluster('hook')}', bootstrap: { expect: 1 } }
        const peer = await createPeer({ ...options, stopOnSignal: ${stopOnSignal} })
        const signalled = Promise.withResolvers()
        class AppModule {
          async onApplicationShutdown() {
            signalled.resolve()
            await peer.drain()
            await peer.stop()
            console.log('stopped')
          }
        }
        Module({})(AppModule)
        const app = await NestFactory.create(AppModule, { logger: false })
        if (!${stopOnSignal}) app.enableShutdownHooks()
        await app.listen(0, '127.0.0.1')
        await lock(peer, 'job').run(async ({ signal }) => {
          console.log('works')
          await signalled.promise
          await sleep(300, undefined, { signal })
          console.log('finished')
        })`
      const app = start({ program: '--input-type=module', env: {}, cwd: folder }, '--eval', program)
      await app.prints('works')
      app.signal('SIGTERM')
      assert.deepEqual(await app.ends(), { code: null, signal: 'SIGTERM' }, app.output)
      assert.equal(app.output, 'works\nfinished\nstopped\n')
    })
  }
})
