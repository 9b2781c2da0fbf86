/**
 * Measures the cost of snapshots in real processes, with 100,000 keys of 100 bytes on disk. It
 * reports event-loop stalls during compaction and while a new peer receives the state. It also
 * reports the restart time after a kill -9 of one peer and of all peers.
 *
 * Usage: `npm run bench -- snapshots [--keys 100000 --voters 3]`. With more processes than cores,
 * event loops also stall while they wait for a core; `--voters 1` shows the cost of snapshots
 * alone.
 */

import { randomUUID } from 'node:crypto'
import { join } from 'node:path'
import { parseArgs } from 'node:util'
import { builtProgram } from '@quorate/tools/built-program'
import { Forked, scratchDirectory } from '../harness/child.ts'
import type { PeerMessage, PeerRequest } from './snapshot-peer.ts'

const { values } = parseArgs({
  options: {
    keys: { type: 'string', default: '100000' },
    voters: { type: 'string', default: '3' },
  },
})
const keys = Number(values.keys)
const initialVoters = Array.from({ length: Number(values.voters) }, (_, i) => `p${i}`)
const program = await builtProgram(new URL('snapshot-peer.ts', import.meta.url))
const cluster = `snapshots-${randomUUID().slice(0, 8)}`
const root = scratchDirectory()

class Process extends Forked<PeerMessage, PeerRequest> {
  readonly name: string

  constructor(name: string) {
    const storage = { directory: join(root, name) }
    const bootstrap = initialVoters.includes(name) ? { expect: initialVoters.length } : undefined
    super(program, [JSON.stringify({ cluster, name, storage, bootstrap })])
    this.name = name
  }
}

async function show(what: string, processes: readonly Process[]): Promise<void> {
  for (const each of processes) {
    const { maxMs, p99Ms, ownMs, gcMs, marks } = await each.ask({ type: 'measured' }, 'measured')
    const seen = ['log-compacted', 'snapshot-sent', 'snapshot-installed']
      .map((mark) => `${mark} ${marks[mark] ?? 0}`)
      .join(', ')
    const figures = [p99Ms, maxMs, ownMs, gcMs].map((ms) => ms.toFixed(1).padStart(8)).join(' ')
    console.log(`${what.padEnd(34)} ${each.name.padEnd(4)} ${figures}  ${seen}`)
  }
}

const processes = initialVoters.map((name) => new Process(name))
const reported = await Promise.all(processes.map((each) => each.next('ready')))
const leader = processes[reported.findIndex(({ leads }) => leads)] ?? processes[0]
if (leader === undefined) throw new Error('the cluster has no leader')
console.log(`${keys} keys of 100 bytes; event loop delay in milliseconds, leader ${leader.name}`)
console.log(
  `${'while'.padEnd(34)} peer ${'p99'.padStart(8)} ${'max'.padStart(8)} ${'own max'.padStart(8)} ${'GC max'.padStart(8)}  so far`,
)
await show('the peers become ready', processes)
await leader.ask({ type: 'write', keys, rounds: 1 }, 'written')
await show('the store is filled', processes)
await leader.ask({ type: 'write', keys, rounds: 4 }, 'written')
await show('all keys are rewritten four times', processes)
const late = new Process('late')
processes.push(late)
await late.next('ready')
await show('another peer joins', processes)
const other = processes.find((each) => each !== leader) ?? late
await other.kill()
const returned = new Process(other.name)
processes.push(returned)
const { loadMs, createMs, keys: loaded } = await returned.next('open')
const { readyMs, term } = await returned.next('ready')
console.log(
  `${other.name} killed and started: ${loaded} keys in ${createMs.toFixed(0)} ms, ready in ` +
    `${readyMs.toFixed(0)} ms, from createPeer; before it Node took ${loadMs.toFixed(0)} ms`,
)
await Promise.all(processes.map((each) => each.kill()))
const again = initialVoters.map((name) => new Process(name))
processes.push(...again)
const back = await Promise.all(again.map((each) => each.next('ready')))
await show('all restart, after the election', again)
const lastMs = Math.max(...back.map((each) => each.readyMs))
const terms = Math.max(...back.map((each) => each.term)) - term
console.log(`all killed and started: ready in ${lastMs.toFixed(0)} ms, terms taken: ${terms}`)
await Promise.all(processes.map((each) => each.kill()))
