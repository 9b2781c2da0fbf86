import { join } from 'node:path'
import { percentile } from '@quorate/test-support/percentiles'
import { Forked, scratchDirectory } from '../harness/child.ts'

const trials = 7
const program = join(import.meta.dirname, 'floor-peer.js')
const labels = [
  'three cold processes → first acknowledged write, ms',
  'memory of a process, idle, MB',
  'one write at a time at the leader, p50, ms',
  'kill -9 of the leader → both others see its sockets closed, ms',
]

async function trial(): Promise<number[]> {
  const directory = scratchDirectory()
  const start = (name: string) =>
    new Forked<number, number[]>(program, [join(directory, name)], { limitMs: 120_000 })
  const begun = performance.now()
  const leader = start('a')
  const others = [start('b'), start('c')]
  const [, ...addresses] = await Promise.all([leader, ...others].map((child) => child.next()))
  leader.send(addresses)
  const residentBytes = await leader.next()
  const coldMs = performance.now() - begun
  const writeMs = await leader.next()
  const killed = performance.now()
  leader.signal('SIGKILL')
  await Promise.all(others.map((child) => child.next()))
  const closedMs = performance.now() - killed
  await Promise.all(others.map((child) => child.kill()))
  return [coldMs, residentBytes / 1e6, writeMs, closedMs]
}

const results: number[][] = []
for (let i = 0; i < trials; i++) results.push(await trial())
console.log(`bare Node ${process.version}, medians of ${trials} trials`)
for (const [i, label] of labels.entries()) {
  const samples = results.map((figures) => figures[i] as number)
  console.log(`${label.padEnd(64)} ${percentile(samples, 0.5).toFixed(2).padStart(8)}`)
}
