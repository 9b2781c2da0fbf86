/**
 * Starts 30 processes with the README's options at once, kills their leader, and has all others write.
 * Each run has a new cluster, because the first failover costs most.
 *
 *     npm run bench -- large-failover [RUNS [SECONDS]]   default: 10 runs, which rest for 20 s first
 *     npm run bench -- large-failover --peers 20 --timing economy
 *
 * Exits with 1 if a session was lost.
 */
import { randomUUID } from 'node:crypto'
import { setTimeout as delay } from 'node:timers/promises'
import { parseArgs } from 'node:util'
import { monotonicMs } from '@quorate/test-support/monotonic'
import { installedProgram } from '@quorate/tools/built-program'
import { Forked } from '../harness/child.ts'
import { machine } from '../harness/machine.ts'
import { isWhole, requireUsage } from '../harness/usage.ts'
import type { Message } from './together-peer.ts'

type Process = Forked<Message, 'count' | 'write'>

/** A session that the failover has disturbed ends within this time. */
const afterMs = 6_000

const { positionals, values } = parseArgs({
  options: { peers: { type: 'string', default: '30' }, timing: { type: 'string', default: 'lan' } },
  allowPositionals: true,
})
const [runs = 10, restSeconds = 20] = positionals.slice(0, 2).map(Number)
const count = Number(values.peers)
requireUsage(
  isWhole(runs, 1, 100) &&
    isWhole(restSeconds, 0, 100) &&
    isWhole(count, 3, 100) &&
    positionals.length <= 2 &&
    ['lan', 'economy'].includes(values.timing),
  'large-failover [RUNS [SECONDS]] [--peers N] [--timing lan|economy]: up to 100 of each',
)

const program = await installedProgram(new URL('together-peer.ts', import.meta.url))
console.log(`The first failover of ${count} processes\n${machine}\n`)
console.log(
  '| All are ready, s | Sessions lost before the kill | All have written, ms | Processor time of the median peer until then, ms | Sessions lost after the kill |',
)
console.log('| ---: | ---: | ---: | ---: | ---: |')
for (let run = 0; run < runs; run++) {
  const cells = (await failOver()).map((value) => value.toFixed(0))
  console.log(`| ${cells.join(' | ')} |`)
}
process.exit()

/** Returns a row of the table. */
async function failOver(): Promise<number[]> {
  const startedAt = monotonicMs()
  const args = [`failover-${randomUUID()}`, values.timing]
  const peers = Array.from(
    { length: count },
    (): Process => new Forked(program, args, { limitMs: 120_000 }),
  )
  const counts = () => Promise.all(peers.map((peer) => peer.ask('count', 'counts')))
  await Promise.all(peers.map((peer) => peer.next('ready')))
  const readyMs = monotonicMs() - startedAt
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
  const lost = lostBy(await counts())
  if (lost > 0) process.exitCode = 1
  await Promise.all(peers.map((peer) => peer.kill()))
  const cpuMs = used.sort((a, b) => a - b)[used.length >> 1] ?? 0
  return [readyMs / 1_000, lostBy(before), writtenMs, cpuMs, lost - lostBy(before)]
}

function lostBy(peers: readonly { readonly sessionsLost: number }[]): number {
  return peers.reduce((sum, { sessionsLost }) => sum + sessionsLost, 0)
}
