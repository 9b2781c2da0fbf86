/**
 * The replica with the highest priority leads, and hands out tasks. The followers ask it for them.
 * Usage: main.ts PRIORITY [ring]
 */
import { setTimeout as sleep } from 'node:timers/promises'
import { createPeer } from 'quorate'

const [priority = '0', algorithm = 'bully'] = process.argv.slice(2)
const peer = await createPeer({
  cluster: process.env.CLUSTER ?? 'elect-a-leader',
  name: `replica-${priority}`,
  runAs: 'replica',
  priority: Number(priority),
  // `createPeer` refuses any other value.
  election: { algorithm: algorithm as 'bully' | 'ring' },
})
peer.on('leader:change', ({ leader, term }) => {
  if (leader !== undefined) console.log(`${leader.name} leads in term ${term}`)
})

void peer.whileLeading(async ({ term, fencingToken, signal }) => {
  try {
    for (;;) {
      console.log(`working in term ${term} with token ${fencingToken}`)
      await sleep(1_000, undefined, { signal })
    }
  } finally {
    console.log(`stopped working in term ${term}`)
  }
})

// Every replica has the handler. A request to 'leader' starts it only on the one that leads.
let tasks = 0
peer.messages.text.handle('next-task', () => `task ${++tasks} of ${peer.name}`)

await peer.ready()
console.log(`${peer.name} is ready`)

while (!peer.jobs.draining.aborted) {
  if (!peer.isLeader) {
    const signal = AbortSignal.timeout(5_000)
    await peer.messages.text.request('leader', 'next-task', '', { signal }).then(
      (task) => console.log(`got ${task}`),
      (error: Error) => console.log(`got no task: ${error.message}`),
    )
  }
  await sleep(1_000)
}
