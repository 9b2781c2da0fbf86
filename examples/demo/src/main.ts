/** Starts five peers in processes of their own, and serves the dashboard from an observer. */
import { randomBytes } from 'node:crypto'
import { createPeer } from 'quorate'
import { serveDashboard } from 'quorate/dashboard'
import { Fleet } from './fleet.ts'

const size = 5
// The secret keeps two demos on one machine apart.
const cluster = { cluster: 'demo', secret: randomBytes(32).toString('hex') }
const token = randomBytes(16).toString('hex')

const observer = await createPeer({
  ...cluster,
  name: 'dashboard',
  voter: false,
  // The dashboard shows what the observer would warn of, such as being alone at the start.
  logger: { debug() {}, info() {}, warn() {}, error: console.error },
  discovery: { lan: false },
})
const fleet = new Fleet({ ...cluster, discovery: { lan: false, seeds: [observer.address] } })
process.on('exit', () => fleet.killAll())
for (const signal of ['SIGINT', 'SIGTERM', 'SIGHUP']) process.on(signal, () => process.exit(0))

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
console.log(`Started ${size} peers. Open the dashboard, and press Ctrl+C here to end them all:\n`)
console.log(`  ${url}#token=${token}\n`)
