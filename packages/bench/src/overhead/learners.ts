/**
 * Measures what learners cost the leader over real sockets: its outgoing bytes and its thread's CPU
 * time per write, heartbeats included. This process is the leader. A second one runs the two other
 * voters, and a third all learners.
 *
 *     npm run bench -- learners [COUNT…]   default: 10 and 100 learners
 */

import { randomUUID } from 'node:crypto'
import { setTimeout as delay } from 'node:timers/promises'
import { createPeer, type Peer, type PeerOptions } from 'quorate'
import { Forked } from '../harness/child.ts'

const batches = 15
const writesPerBatch = 10
/** The pause between batches, which lets a hundred learners in one process keep up. */
const pauseMs = 400
const value = new Uint8Array(100)

const args = process.argv.slice(2)
if (process.send !== undefined) await runPeers(JSON.parse(args[0] ?? ''), Number(args[1]))
else {
  const counts = args.length > 0 ? args.map(Number) : [10, 100]
  if (!counts.every((count) => Number.isInteger(count) && count > 0)) {
    throw new Error(`expected numbers of learners, but got ${args.join(' ')}`)
  }
  for (const gossip of [true, false]) for (const count of counts) await measure(count, gossip)
}

async function runPeers(options: PeerOptions, count: number): Promise<void> {
  process.once('disconnect', () => process.exit())
  if (options.bootstrap === undefined) {
    for (let i = 0; i < count; i++) await (await createPeer(options)).ready()
  } else {
    const peers = await Promise.all(Array.from({ length: count }, () => createPeer(options)))
    await Promise.all(peers.map((peer) => peer.ready()))
  }
  process.send?.('ready')
}

async function measure(learners: number, gossip: boolean): Promise<void> {
  const options = { cluster: `learners-${randomUUID()}`, voters: 3, timing: 'wan', gossip } as const
  const bootstrap = { expect: 3 }
  const own = { ...options, bootstrap, priority: 1, discovery: { lan: false } }
  await using leader = await createPeer(own)
  const joining = { ...options, discovery: { lan: false, seeds: [leader.address] } }
  const children: Forked<'ready'>[] = []
  const start = async (given: PeerOptions, count: number) => {
    const args = [JSON.stringify(given), String(count)]
    const child = new Forked<'ready'>(import.meta.filename, args, { limitMs: 300_000 })
    children.push(child)
    await child.next()
  }
  try {
    await start({ ...joining, bootstrap }, 2)
    await start({ ...joining, voter: false }, learners)
    // Warm up until V8 has compiled the hot code, and learners that fell behind meanwhile have
    // returned from the stream to pubsub.
    for (let round = 0; round < 2; round++) await costOfWrites(leader)
    const { bytes, ms } = await costOfWrites(leader)
    const cost = `${Math.round(bytes(learners))} bytes and ${ms.toFixed(2)} ms per write`
    console.log(`${learners} learners, gossip ${gossip ? 'on' : 'off'}: ${cost}`)
  } finally {
    for (const child of children) child.signal('SIGKILL')
  }
}

async function costOfWrites(leader: Peer) {
  const before = leader.inspect().network
  const cpuBefore = process.threadCpuUsage()
  for (let batch = 0; batch < batches; batch++) {
    const paths = Array.from({ length: writesPerBatch }, (_, i) => `/${i}`)
    await Promise.all(paths.map((path) => leader.state.set(path, value)))
    await delay(pauseMs)
  }
  const { user, system } = process.threadCpuUsage(cpuBefore)
  if (!leader.isLeader) throw new Error('another peer leads; run this on a quieter machine')
  const after = leader.inspect().network
  const writes = batches * writesPerBatch
  const perWrite = (counter: string) => ((after[counter] ?? 0) - (before[counter] ?? 0)) / writes
  return {
    /** A publication is counted once, but written to each learner. */
    bytes: (learners: number) => perWrite('frameBytesOut') + learners * perWrite('gossipBytesOut'),
    ms: (user + system) / 1_000 / writes,
  }
}
