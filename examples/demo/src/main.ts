/** Starts five peers in processes of their own, and serves the dashboard from an observer. */
import { randomBytes } from 'node:crypto'
import { setTimeout as delay } from 'node:timers/promises'
import { bundledProgram } from '@quorate/tools/bundled-program'
import { createPeer } from 'quorate'
import { serveDashboard } from 'quorate/dashboard'
import { Fleet } from './fleet.ts'

const size = 5
// The secret keeps two demos on one machine apart.
const secret = randomBytes(32).toString('hex')
const cluster = { cluster: 'demo', secret, listen: { host: '127.0.0.1' } }
const token = randomBytes(16).toString('hex')

for (const signal of ['SIGINT', 'SIGTERM', 'SIGHUP']) process.on(signal, () => process.exit(0))
console.log(`Starting ${size} peers …`)
const program = await bundledProgram(new URL('worker.ts', import.meta.url))

const observer = await createPeer({
  ...cluster,
  name: 'dashboard',
  voter: false,
  // The dashboard shows what the observer would warn of, such as being alone at the start.
  logger: { debug() {}, info() {}, warn() {}, error: console.error },
  discovery: { lan: false },
})
const fleet = new Fleet(program, {
  ...cluster,
  discovery: { lan: false, seeds: [observer.address] },
})
process.prependListener('exit', () => fleet.killAll())

const { url } = await serveDashboard(observer, {
  port: Number(process.env.PORT ?? 0),
  token,
  actions: [{ label: 'Add a peer', run: () => fleet.add() }],
  peerActions: [
    {
      label: 'Pause',
      isOffered: ({ name }) => fleet.stateOf(name) === 'running' && process.platform !== 'win32',
      run: ({ name }) => fleet.pause(name),
    },
    {
      label: 'Resume',
      isOffered: ({ name }) => fleet.stateOf(name) === 'paused',
      run: ({ name }) => fleet.resume(name),
    },
    {
      label: 'Kill',
      isOffered: ({ name }) => fleet.stateOf(name) !== undefined,
      run: ({ name }) => fleet.kill(name),
    },
  ],
})

for (let started = 0; started < size; started++) fleet.add()
await observer.ready()
// The voters are promoted one by one. A peer that is killed before then can cost the quorum.
while (observer.quorum.voters.length < size) await delay(50)
console.log('The cluster is running. Open the dashboard, and press Ctrl+C here to end all peers:\n')
console.log(`  ${url}#token=${token}\n`)
