import assert from 'node:assert/strict'
import { randomBytes } from 'node:crypto'
import { writeFileSync } from 'node:fs'
import { join } from 'node:path'
import { createPeer, uniqueCluster } from '@quorate/test-support/peers'
import { until, within } from '@quorate/test-support/until'
import { lock } from 'quorate/recipes'
import { exampleStarter } from '../examples/example-process.ts'
import { bun, skipWithout } from '../platforms/programs.ts'
import { createProject, homeIn } from '../platforms/project.ts'
import { withoutTelemetry } from './project.ts'

/** Copies a large value, and holds a lock until the drain begins. */
const program = `
import { createPeer } from 'quorate'
import { lock } from 'quorate/recipes'
await Promise.all(['dashboard', 'metrics', 'zookeeper'].map((name) => import('quorate/' + name)))
const peer = await createPeer({ ...JSON.parse(process.argv[2]), stopOnSignal: true })
await peer.ready()
await peer.state.set('/' + peer.name, (await peer.state.get('/large')).value)
console.log('joined on Bun', typeof Bun)
await lock(peer, 'job').run(async (held) => {
  console.log('holds', held.isHeld)
  await new Promise((resolve) => peer.jobs.draining.addEventListener('abort', resolve))
  console.log('finished')
})
`

describe('Bun', function () {
  this.timeout(600_000)
  const start = exampleStarter()
  let project: string

  before(async function () {
    skipWithout(this, bun)
    project = await createProject()
    writeFileSync(join(project, 'main.js'), program)
  })

  for (const worker of [false, true]) {
    const where = worker ? 'in a worker thread' : 'in the main thread'
    it(`joins a peer on Node with storage and a secret, crashes, and stops, ${where}`, async () => {
      const shared = { cluster: uniqueCluster('bun'), secret: randomBytes(32).toString('hex') }
      await using node = await createPeer({ ...shared, bootstrap: { expect: 1 }, voters: 1 })
      const left: string[] = []
      node.on('member:leave', ({ member }) => left.push(member.name))
      // Bun lacks the cipher that Node uses for large messages.
      const large = new Uint8Array(randomBytes(200_000))
      await node.state.set('/large', large)
      const startBun = (name: string) => {
        const storage = { directory: join(project, `${name}-${worker}`) }
        const options = { ...shared, name, worker, storage, discovery: { seeds: [node.address] } }
        const env = { ...homeIn(project), ...withoutTelemetry }
        const launch = { runtime: bun.file, program: join(project, 'main.js'), env }
        return start(launch, JSON.stringify(options))
      }

      const first = startBun('first')
      await first.prints('holds true')
      assert.deepEqual(new Uint8Array((await node.state.get('/first'))?.value ?? []), large)
      const second = startBun('second')
      await second.prints('joined')
      assert.doesNotMatch(second.output, /holds/)
      first.signal('SIGKILL')
      await second.prints('holds true')
      second.signal('SIGTERM')
      assert.deepEqual(await second.ends(), { code: null, signal: 'SIGTERM' })
      assert.equal(second.output, 'joined on Bun object\nholds true\nfinished\n')
      await until('the peer has left', () => left.includes('second'))
      await within('the lock is free', lock(node, 'job').acquire())
    })
  }
})
