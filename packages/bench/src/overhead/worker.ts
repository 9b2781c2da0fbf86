/**
 * Measures what `worker: true` costs per operation. It alternates between two followers of one
 * cluster, one in a worker thread and one in the main thread.
 *
 *     npm run bench -- worker [rounds]      default: 5 rounds per row
 *
 * The leader is a third process on this machine. The state is in memory, and values have 100 bytes.
 * The table shows the medians of the rounds.
 */

import { randomBytes } from 'node:crypto'
import { builtProgram } from '@quorate/tools/built-program'
import { median, written } from '../compare/report/table.ts'
import { Forked } from '../harness/child.ts'
import { machine } from '../harness/machine.ts'
import { markdown } from '../harness/markdown.ts'
import { isWhole, requireUsage } from '../harness/usage.ts'
import type { PeerMessage, PeerRequest } from './worker-peer.ts'

const forMs = 1_500
const program = await builtProgram(new URL('worker-peer.ts', import.meta.url))

type BenchPeer = Forked<PeerMessage, PeerRequest>

interface Row {
  readonly label: string
  readonly asked: Omit<PeerRequest, 'forMs'>
  readonly unit: 'ms' | '/s'
}

const rows: readonly Row[] = [
  { label: 'write, window 1, p50', asked: { operation: 'write', window: 1 }, unit: 'ms' },
  { label: 'writes, window 32', asked: { operation: 'write', window: 32 }, unit: '/s' },
  { label: 'writes, window 256', asked: { operation: 'write', window: 256 }, unit: '/s' },
  {
    label: 'linearizable read, window 1, p50',
    asked: { operation: 'read', window: 1 },
    unit: 'ms',
  },
  { label: 'linearizable reads, window 32', asked: { operation: 'read', window: 32 }, unit: '/s' },
  { label: 'local reads', asked: { operation: 'local', window: 1 }, unit: '/s' },
]

const rounds = Number(process.argv[2] ?? 5)
requireUsage(isWhole(rounds, 1), 'worker [rounds]: rounds from 1.')
const cluster = `bench-${process.pid}-${randomBytes(3).toString('hex')}`
const start = (name: string, worker: boolean, priority: number): BenchPeer =>
  new Forked(program, [cluster, name, String(worker), String(priority)])
const leader = start('leader', false, 1)
const plain = start('plain', false, 0)
const worker = start('worker', true, 0)
const children = [leader, plain, worker]
for (const child of children) {
  child.process.once('exit', () => {
    console.error('a peer exited, so nothing was measured')
    process.exit(1)
  })
}
await Promise.all(children.map((child) => child.next('ready')))

const seen = rows.map((row) => ({ row, without: [] as number[], inWorker: [] as number[] }))
for (let round = 0; round < rounds; round++) {
  for (const { row, without, inWorker } of seen) {
    without.push(await measure(plain, row))
    inWorker.push(await measure(worker, row))
  }
}
const body = seen.map(({ row: { label, unit }, without, inWorker }) => {
  const cells = [without, inWorker].map((samples) => written(median(samples), unit))
  return [label, ...cells, `${(median(inWorker) / median(without)).toFixed(2)} ×`]
})
console.log(`a peer in a worker thread, at a follower of three, ${rounds} rounds`)
console.log(`${machine}\n`)
console.log(markdown(['', 'without', 'with', 'with / without'], body))
process.exit(0)

async function measure(child: BenchPeer, { asked, unit }: Row): Promise<number> {
  const { rate, medianMs } = await child.ask({ ...asked, forMs }, 'measured')
  return unit === 'ms' ? medianMs : rate
}
