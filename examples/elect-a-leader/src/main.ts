/** The replica with the highest priority leads, and only it works. Usage: main.ts PRIORITY [ring] */
import { setTimeout as sleep } from 'node:timers/promises'
import { createPeer, type Leadership } from 'quorate'

const [priority = '0', algorithm = 'bully'] = process.argv.slice(2)
const peer = await createPeer({
  cluster: process.env.CLUSTER ?? 'elect-a-leader',
  name: `replica-${priority}`,
  bootstrap: 'auto',
  releaseOnExit: true,
  stopOnSignal: true,
  priority: Number(priority),
  // `createPeer` refuses any other value.
  election: { algorithm: algorithm as 'bully' | 'ring' },
})
peer.on('leader:change', ({ leader, term }) => {
  if (leader !== undefined) console.log(`${leader.name} leads in term ${term}`)
})
await peer.ready()
console.log(`${peer.name} is ready`)

async function work(leadership: Leadership): Promise<void> {
  const { term, fencingToken, signal } = leadership
  try {
    // A paused process gets the signal late, but `isHeld` reads the clock.
    while (leadership.isHeld) {
      console.log(`working in term ${term} with token ${fencingToken}`)
      await sleep(1_000, undefined, { signal })
    }
  } catch (error) {
    if (!signal.aborted) throw error
  }
  console.log(`stopped working in term ${term}`)
}

for (;;) {
  const { leadership } = peer
  if (leadership !== undefined) await work(leadership)
  await sleep(100)
}
