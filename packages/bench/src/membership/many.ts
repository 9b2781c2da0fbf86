/**
 * Runs many real members on one machine. Measures the time until each sees all others, and their
 * idle cost.
 *
 *     npm run bench -- many [members] [processes]     default: 100 members in 4 processes
 *
 * Five members bootstrap a cluster, and the others join it. All start at once, and find each other
 * by multicast DNS on loopback.
 */

import process from 'node:process'
import { setTimeout as delay } from 'node:timers/promises'
import { monotonicMs } from '@quorate/test-support/monotonic'
import { builtProgram } from '@quorate/tools/built-program'
import { Forked } from '../harness/child.ts'
import { cpuSeconds, machine, residentBytes } from '../harness/machine.ts'
import type { PeerMessage } from './many-peers.ts'

const limitMs = 120_000
const settleMs = 30_000
const idleMs = 20_000
const program = await builtProgram(new URL('many-peers.ts', import.meta.url))

const [members = 100, processes = 4] = process.argv.slice(2).map(Number)
const isWhole = (value: number, least: number, most: number) =>
  Number.isInteger(value) && value >= least && value <= most
if (!isWhole(members, 5, 500) || !isWhole(processes, 1, members)) {
  console.error('npm run bench -- many [members] [processes]: members from 5 to 500.')
  process.exit(2)
}

const children: Forked<PeerMessage>[] = []
const startedAt = monotonicMs()
const cluster = `many-${process.pid}`
for (let i = 0; i < processes; i++) {
  const first = Math.round((i * members) / processes)
  const next = Math.round(((i + 1) * members) / processes)
  children.push(new Forked(program, [cluster, `${members}`, `${first}`, `${next}`], { limitMs }))
}
const listening = await Promise.all(children.map((child) => child.next('listening')))
const seen = await Promise.all(children.map((child) => child.next('seen')))
const lastUp = Math.max(...listening.map(({ at }) => at))
const lastSeen = Math.max(...seen.map(({ at }) => at))
const started = children.map((child) => child.process)
const joinCpuSeconds = cpuSeconds(started)

await delay(settleMs)
const before = { at: monotonicMs(), cpu: cpuSeconds(started) }
await delay(idleMs)
const spanMs = monotonicMs() - before.at
const cpuMs = (cpuSeconds(started) - before.cpu) * 1_000
const memoryBytes = started.reduce((sum, { pid }) => sum + residentBytes(pid), 0)

console.log(`${members} members in ${processes} processes; ${machine}`)
console.log(
  `last process up after                       ${((lastUp - startedAt) / 1_000).toFixed(1)} s`,
)
console.log(
  `every member sees every member alive after  ${((lastSeen - startedAt) / 1_000).toFixed(1)} s`,
)
console.log(`CPU time until then                         ${joinCpuSeconds.toFixed(1)} s`)
console.log(
  `idle, per member                            ${((100 * cpuMs) / spanMs / members).toFixed(2)} % of a core`,
)
console.log(
  `memory, per process                         ${(memoryBytes / processes / 2 ** 20).toFixed(0)} MiB`,
)
await Promise.all(children.map((child) => child.kill()))
