import assert from 'node:assert/strict'
import { cpSync, mkdtempSync, readFileSync, rmSync, writeFileSync } from 'node:fs'
import { tmpdir } from 'node:os'
import { join } from 'node:path'
import { uniqueCluster } from '@quorate/test-support/peers'
import { until } from '@quorate/test-support/until'
import { exampleStarter } from '../examples/example-process.ts'
import { freePort } from '../integration/kubernetes/free-port.ts'
import { installExample, run, withoutRunner, withoutTelemetry } from './project.ts'
import { count, stopDuringReport, visit } from './replicas.ts'

const usual = { ...withoutRunner, ...withoutTelemetry, NODE_ENV: undefined }
const secret = 'known to every replica of this test'
const onOneMachine = {
  QUORATE_LISTEN: '127.0.0.1',
  QUORATE_SECRET: secret,
  QUORATE_DATA: 'memory',
  QUORATE_ACCEPT_RISKS: 'temporary-storage',
}

describe('the Next.js example', function () {
  this.timeout(600_000)
  const start = exampleStarter()
  let project: string
  /** The standalone output alone, where no other `node_modules` can help it. */
  let image: string

  before(async () => {
    image = mkdtempSync(join(tmpdir(), 'quorate-image-'))
    project = await installExample('next', 'next')
    // The thread's program must reach the standalone output too. The suite below has no worker.
    const file = join(project, 'lib/peer.js')
    const text = readFileSync(file, 'utf8').replace('sharedPeer({', '$& worker: true,')
    assert.match(text, /worker: true/)
    writeFileSync(file, text)
    await run(project, 'run', 'build')
    cpSync(join(project, '.next/standalone'), image, { recursive: true, verbatimSymlinks: true })
  })

  after(() => rmSync(image, { recursive: true, force: true }))

  async function startServer(variables: NodeJS.ProcessEnv) {
    const listen = { HOSTNAME: '127.0.0.1', PORT: String(await freePort()) }
    const env = { ...usual, ...onOneMachine, ...listen, ...variables }
    return start({ program: join(image, 'server.js'), env, cwd: image })
  }

  it('has storage and a worker thread in its standalone output', async () => {
    const env = { CLUSTER: uniqueCluster('next'), QUORATE_DATA: join(image, 'data') }
    for (const visits of [1, 2]) {
      const server = await startServer(env)
      // The route has a deadline, which a slow start must not use up.
      await server.prints('Report started')
      assert.equal((await visit(server)).visits, visits)
      server.signal('SIGTERM')
      await server.ends()
    }
  })

  it('starts no cluster of its own if its variables have not arrived', async () => {
    const server = await startServer({ CLUSTER: uniqueCluster('next'), QUORATE_LISTEN: '' })
    await server.prints('QUORATE_LISTEN')
    assert.doesNotMatch(server.output, /Report started/)
  })

  it('finishes its report after SIGTERM, and leaves the cluster before Next.js exits', async () => {
    const CLUSTER = uniqueCluster('next')
    const replicas = [await startServer({ CLUSTER }), await startServer({ CLUSTER })]
    assert.deepEqual(await stopDuringReport(CLUSTER, replicas, secret), { code: 143, signal: null })
  })

  it('runs the edited job on the same peer under next dev', async () => {
    const program = join(project, 'node_modules/next/dist/bin/next')
    const env = { ...usual, CLUSTER: uniqueCluster('next') }
    const port = String(await freePort())
    const server = start({ program, env, cwd: project }, 'dev', '-H', '127.0.0.1', '-p', port)
    const { peer } = await visit(server)
    await server.prints('Report sent')
    const file = join(project, 'lib/jobs.js')
    writeFileSync(file, readFileSync(file, 'utf8').replace('Report sent', 'Edited report'))
    const hasEditRun = async () => {
      assert.equal((await visit(server)).peer, peer)
      return count(server, 'Edited report') >= 2
    }
    await until('the edited job has run twice', hasEditRun, 60_000)
    assert.doesNotMatch(server.output, /Edited report.*Report sent|Warning|quorate warning/s)
  })
})

describe('a Next.js application that bundles the package', function () {
  this.timeout(600_000)
  const start = exampleStarter()
  let project: string

  before(async () => {
    project = await installExample('next', 'next-bundled')
    writeFileSync(join(project, 'next.config.js'), 'export default {}')
  })

  for (const bundler of ['turbopack', 'webpack']) {
    it(`forms a cluster, finishes its report after SIGTERM, and leaves, with ${bundler}`, async () => {
      await run(project, 'run', 'build', '--', `--${bundler}`)
      const program = join(project, 'node_modules/next/dist/bin/next')
      const env = { ...usual, ...onOneMachine, CLUSTER: uniqueCluster('next') }
      const startServer = async () =>
        start(
          { program, env, cwd: project },
          'start',
          '-H',
          '127.0.0.1',
          '-p',
          `${await freePort()}`,
        )
      const replicas = [await startServer(), await startServer()]
      assert.deepEqual(await stopDuringReport(env.CLUSTER, replicas, secret), {
        code: 143,
        signal: null,
      })
    })
  }
})
