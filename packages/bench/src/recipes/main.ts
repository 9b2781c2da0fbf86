/**
 * Runs each recipe at a usual size and at ten times that, on one in-memory peer. It prints the CPU
 * time of one operation, and the memory per waiter, item or instance. It fails if either more than
 * doubles. An argument selects the recipes whose name contains it.
 */
import { setImmediate } from 'node:timers/promises'
import { setFlagsFromString } from 'node:v8'
import { runInNewContext } from 'node:vm'
import { createPeer, type Peer } from 'quorate'
import { type Load, loads } from './loads.ts'

const operations = 1_000
/** Below this many bytes per unit, a measurement of the heap is mostly noise. */
const noiseBytes = 8_192

// The flag adds `gc` only to contexts that are created afterwards.
setFlagsFromString('--expose-gc')
const collectGarbage: () => void = runInNewContext('gc')

async function heapBytes(): Promise<number> {
  await setImmediate()
  collectGarbage()
  const { heapUsed, arrayBuffers } = process.memoryUsage()
  return heapUsed + arrayBuffers
}

async function measure({ prepare }: Load, size: number): Promise<{ us: number; bytes: number }> {
  await using peer: Peer = await createPeer({
    cluster: `bench-recipes-${process.pid}`,
    listen: { host: '127.0.0.1' },
    discovery: { lan: false },
    bootstrap: { expect: 1 },
  })
  await peer.ready()
  const empty = await heapBytes()
  const operate = await prepare(peer, size)
  const bytes = Math.max(0, (await heapBytes()) - empty) / size
  const began = process.threadCpuUsage()
  let done = 0
  while (done < operations) done += await operate()
  const { user, system } = process.threadCpuUsage(began)
  return { us: (user + system) / done, bytes }
}

console.log('| Recipe | Usual size | µs | µs at 10× | Ratio | KB per unit | KB at 10× |')
console.log('| --- | --- | --- | --- | --- | --- | --- |')
for (const load of loads.filter(({ name }) => name.includes(process.argv[2] ?? ''))) {
  // The first run lets the engine compile the code.
  await measure(load, load.size)
  const usual = await measure(load, load.size)
  const large = await measure(load, 10 * load.size)
  const ratio = large.us / usual.us
  const times = [usual.us.toFixed(0), large.us.toFixed(0), ratio.toFixed(1)]
  const sizes = [usual, large].map(({ bytes }) => (bytes / 1_024).toFixed(1))
  console.log(`| ${[load.name, `${load.size} ${load.unit}`, ...times, ...sizes].join(' | ')} |`)
  if (ratio > 2 || large.bytes > 2 * Math.max(usual.bytes, noiseBytes)) process.exitCode = 1
}
