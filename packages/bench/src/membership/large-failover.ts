/**
 * Starts 30 processes with the README's options at once, kills their leader, and has all others write.
 * Each run has a new cluster, because the first failover costs most.
 *
 *     npm run bench -- large-failover [RUNS [SECONDS [lifelines]]]   default: 10 runs, which rest for 20 s first
 *
 * Exits with 1 if a session was lost.
 */
import { randomUUID } from 'node:crypto'
import { setTimeout as delay } from 'node:timers/promises'
import { monotonicMs } from '@quorate/test-support/monotonic'
import { installedProgram } from '@quorate/tools/built-program'
import { Forked } from '../harness/child.ts'
import { machine } from '../harness/machine.ts'
import { isWhole, requireUsage } from '../harness/usage.ts'
import type { Message } from './together-peer.ts'

type Process = Forked<Message, 'count' | 'write'>

const count = 30

/** A session that the failover has disturbed ends within this time. */
const afterMs = 6_000

const [runs = 10, restSeconds = 20] = process.argv.slice(2, 4).map(Number)
const option = process.argv[4] ?? ''
requireUsage(
  isWhole(runs, 1, 100) && isWhole(restSeconds, 0, 100) && ['', 'lifelines'].includes(option),
  'large-failover [RUNS [SECONDS [lifelines]]]: up to 100 of each',
)

const program = await installedProgram(new URL('together-peer.ts', import.meta.url))
console.log(`The first failover of ${count} processes\n${machine}\n`)
console.log(
  '| All have written, ms | Processor time of the median peer until then, ms | Sessions lost |',
)
console.log('| ---: | ---: | ---: |')
for (let run = 0; run < runs; run++) {
  const { writtenMs, cpuMs, lost } = await failOver()
  console.log(`| ${writtenMs.toFixed(0)} | ${cpuMs.toFixed(0)} | ${lost} |`)
  if (lost > 0) process.exitCode = 1
}
process.exit()

async function failOver(): Promise<{ writtenMs: number; cpuMs: number; lost: number }> {
  const args = [`failover-${randomUUID()}`, 'lan', option]
  const peers = Array.from(
    { length: count },
    (): Process => new Forked(program, args, { limitMs: 120_000 }),
  )
  const counts = () => Promise.all(peers.map((peer) => peer.ask('count', 'counts')))
  await Promise.all(peers.map((peer) => peer.next('ready')))
  await delay(restSeconds * 1_000)
  const before = await counts()
  const leader = before.findIndex(({ isLeader }) => isLeader)
  if (leader < 0) throw new Error('the cluster has no leader to kill')
  before.splice(leader, 1)
  const killedAt = monotonicMs()
  await peers.splice(leader, 1)[0]?.kill()
  await Promise.all(peers.map((peer) => peer.ask('write', 'written')))
  const writtenMs = monotonicMs() - killedAt
  const used = (await counts()).map(({ cpuMs }, n) => cpuMs - (before[n]?.cpuMs ?? 0))
  await delay(afterMs)
  const lost = (await counts()).reduce((sum, { sessionsLost }) => sum + sessionsLost, 0)
  await Promise.all(peers.map((peer) => peer.kill()))
  return { writtenMs, cpuMs: used.sort((a, b) => a - b)[used.length >> 1] ?? 0, lost }
}
