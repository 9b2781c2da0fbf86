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
import { markdown } from '../harness/markdown.ts'
import { isWhole, requireUsage } from '../harness/usage.ts'
import type { PeerMessage } from './many-peers.ts'

const limitMs = 120_000
const settleMs = 30_000
const idleMs = 20_000
const program = await builtProgram(new URL('many-peers.ts', import.meta.url))

const [members = 100, processes = 4] = process.argv.slice(2).map(Number)
const isValid = isWhole(members, 5, 500) && isWhole(processes, 1, members)
requireUsage(isValid, 'many [members] [processes]: members from 5 to 500.')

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
const secondsUntil = (at: number) => `${((at - startedAt) / 1_000).toFixed(1)} s`
const rows = [
  ['last process up after', secondsUntil(lastUp)],
  ['every member sees every member alive after', secondsUntil(lastSeen)],
  ['CPU time until then', `${joinCpuSeconds.toFixed(1)} s`],
  ['idle, per member', `${((100 * cpuMs) / spanMs / members).toFixed(2)} % of a core`],
  ['memory, per process', `${(memoryBytes / processes / 2 ** 20).toFixed(0)} MiB`],
]
console.log(markdown(['', 'measured'], rows))
await Promise.all(children.map((child) => child.kill()))
