/**
 * Measures the cost of this machine and Node without any Quorate code, using three processes that
 * do only what replication needs (`floor-peer.js`). Run it with `npm run bench -- floor`.
 */
import { type ChildProcess, fork } from 'node:child_process'
import { once } from 'node:events'
import { mkdtempSync, rmSync } from 'node:fs'
import { tmpdir } from 'node:os'
import { join } from 'node:path'
import { percentile } from '@quorate/test-support/percentiles'

const trials = 7
const labels = [
  'three cold processes → first acknowledged write, ms',
  'memory of a process, idle, MB',
  'one write at a time at the leader, p50, ms',
  'kill -9 of the leader → both others see its sockets closed, ms',
]

async function heard<Reported>(child: ChildProcess): Promise<Reported> {
  const [reported] = await once(child, 'message', { signal: AbortSignal.timeout(120_000) })
  return reported
}

async function trial(): Promise<number[]> {
  const directory = mkdtempSync(join(tmpdir(), 'quorate-floor-'))
  const start = (name: string) =>
    fork(join(import.meta.dirname, 'floor-peer.js'), [join(directory, name)])
  const begun = performance.now()
  const leader = start('a')
  const others = [start('b'), start('c')]
  try {
    const [, ...addresses] = await Promise.all([leader, ...others].map(heard))
    leader.send(addresses)
    const residentBytes = await heard<number>(leader)
    const coldMs = performance.now() - begun
    const writeMs = await heard<number>(leader)
    const killed = performance.now()
    leader.kill('SIGKILL')
    await Promise.all(others.map(heard))
    return [coldMs, residentBytes / 1e6, writeMs, performance.now() - killed]
  } finally {
    for (const child of [leader, ...others]) child.kill('SIGKILL')
    rmSync(directory, { recursive: true, force: true })
  }
}

const results: number[][] = []
for (let i = 0; i < trials; i++) results.push(await trial())
console.log(`bare Node ${process.version}, medians of ${trials} trials`)
for (const [i, label] of labels.entries()) {
  const sorted = results.map((figures) => figures[i] as number).sort((a, b) => a - b)
  console.log(`${label.padEnd(64)} ${percentile(sorted, 0.5).toFixed(2).padStart(8)}`)
}
