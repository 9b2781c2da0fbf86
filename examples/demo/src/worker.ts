/** One peer of the demo, with enough activity to fill the dashboard. */
import { setTimeout as delay } from 'node:timers/promises'
import { createPeer } from 'quorate'
import { counter, leaderElection, lock, semaphore, services } from 'quorate/recipes'
import { startJobs } from './jobs.ts'

// The channel to the demo closes when the demo ends, even if it was killed.
if (!process.connected) process.exit()
process.on('disconnect', () => process.exit())

const peer = await createPeer({
  ...JSON.parse(process.env.PEER_OPTIONS ?? ''),
  runAs: 'replica',
  stopOnSignal: false,
  // Some jobs fail on purpose. The dashboard shows them, so the terminal stays quiet.
  logger: { debug() {}, info() {}, warn() {}, error: console.error },
})
await peer.ready()

const number = Number(/\d+$/.exec(peer.name))
const json = (value: unknown) => Buffer.from(JSON.stringify(value, undefined, 2))
const aboutMs = (ms: number) => ms * (0.5 + Math.random())

/** Repeats the work. It may fail while peers are killed, which is what the demo is for. */
async function repeat(pauseMs: number, work: () => Promise<unknown>): Promise<never> {
  for (;;) {
    await work().catch(() => {})
    await delay(aboutMs(pauseMs))
  }
}

void repeat(1_000, async () => {
  const defaults = {
    '/config/features': { newCheckout: true, recommendations: false },
    '/config/rate-limit': { requestsPerMinute: 600 },
  }
  for (const [path, value] of Object.entries(defaults)) {
    if (peer.state.local.get(path) === undefined) await peer.state.create(path, json(value))
  }
  const own = `/workers/${peer.name}`
  if (peer.state.ownerOf(own) === peer.id) return
  await peer.state.set(own, json({ pid: process.pid }), { ephemeral: true })
})

void repeat(200, () => counter(peer, 'orders').add(1n))

void repeat(500, async () => {
  await using _held = await lock(peer, 'nightly-report').acquire()
  await delay(aboutMs(6_000))
})

void repeat(2_000, async () => {
  await using _permit = await semaphore(peer, 'image-resize', { permits: 2 }).acquire()
  await delay(aboutMs(4_000))
})

void repeat(500, async () => {
  await using leadership = await leaderElection(peer, 'billing').campaign()
  while (leadership.isHeld) await delay(200)
})

void repeat(1_000, async () => {
  const name = number % 2 === 0 ? 'search' : 'checkout'
  const address = { host: '127.0.0.1', port: 8000 + number }
  await using announcement = await services(peer, name).announce(address)
  while (!announcement.signal.aborted) await delay(1_000)
})

startJobs(peer)
