/**
 * Measures the cost of a leadership transfer under load: the longest time without an acknowledged
 * write at each peer, and the number of failed writes. Each peer is a process on this machine.
 *
 *     npm run bench -- transfer [trials] [algorithm]     default: 50 trials with bully
 *
 * All five peers write continuously, one value after another. The leader transfers to each other
 * peer in turn. An equally long period without a transfer shows the machine's own pauses.
 */

import { randomBytes } from 'node:crypto'
import { setTimeout as delay } from 'node:timers/promises'
import { monotonicMs } from '@quorate/test-support/monotonic'
import { percentileHead, percentileRow } from '@quorate/test-support/percentiles'
import { builtProgram } from '@quorate/tools/built-program'
import { machine } from '../harness/machine.ts'
import { markdown } from '../harness/markdown.ts'
import { isWhole, requireUsage } from '../harness/usage.ts'
import { agreedLeader, ClusterPeer } from './cluster-peer.ts'
import type { PeerMessage, PeerRequest } from './transfer-peer.ts'

const size = 5
const writers = 1
/**
 * The time measured before the call and after its return, to include a baseline and after-effects.
 */
const marginMs = 60
const program = await builtProgram(new URL('transfer-peer.ts', import.meta.url))

type BenchPeer = ClusterPeer<PeerMessage, PeerRequest>

interface Trial {
  readonly callMs: number
  readonly atOldLeader: number
  readonly atNewLeader: number
  readonly elsewhere: readonly number[]
  /** The pauses at all peers during an equally long period just before the transfer. */
  readonly without: readonly number[]
}

const [count = '50', algorithm = 'bully'] = process.argv.slice(2)
const wanted = Number(count)
const isValid = isWhole(wanted, 1) && ['bully', 'ring'].includes(algorithm)
requireUsage(isValid, 'transfer [trials] [algorithm]: trials from 1, bully or ring.')
const cluster = `bench-${process.pid}-${randomBytes(3).toString('hex')}`
const start = (name: string): BenchPeer =>
  new ClusterPeer(program, [cluster, name, String(size), algorithm])
const peers = Array.from({ length: size }, (_, i) => start(`p${i + 1}`))

await Promise.all(peers.map((peer) => peer.next('ready')))
for (const peer of peers) peer.send({ type: 'write', writers })
await delay(1_000)
const trials: Trial[] = []
const reasons: string[] = []
for (let n = 0; n < wanted; n++) {
  const result = await trial(n)
  if (typeof result === 'string') reasons.push(result)
  else trials.push(result)
}
const totals = await Promise.all(
  peers.map((peer) => peer.ask({ type: 'noted', since: 0 }, 'noted')),
)
print()
process.exit(0)

async function trial(n: number): Promise<Trial | string> {
  const leader = await agreedLeader(peers)
  const others = peers.filter((peer) => peer !== leader)
  const target = others[n % others.length] as BenchPeer
  const quietSince = monotonicMs()
  await delay(3 * marginMs)
  const quiet = await Promise.all(peers.map((peer) => pauseOf(peer, quietSince)))
  const since = monotonicMs()
  await delay(marginMs)
  const calledAt = monotonicMs()
  const reported = await leader.ask({ type: 'transfer', to: target.id }, 'transferred')
  await delay(marginMs)
  const noted = new Map<BenchPeer, number>()
  for (const peer of peers) noted.set(peer, await pauseOf(peer, since))
  if (reported.reason !== undefined) return reported.reason
  const at = (peer: BenchPeer) => noted.get(peer) ?? Number.NaN
  return {
    callMs: reported.at - calledAt,
    atOldLeader: at(leader),
    atNewLeader: at(target),
    elsewhere: others.filter((peer) => peer !== target).map(at),
    without: quiet,
  }
}

/** The longest time without an acknowledged write of this peer. */
async function pauseOf(peer: BenchPeer, since: number): Promise<number> {
  const { acknowledged } = await peer.ask({ type: 'noted', since }, 'noted')
  return longestGap([since, ...acknowledged])
}

function longestGap(instants: readonly number[]): number {
  return Math.max(...instants.slice(1).map((at, i) => at - (instants[i] as number)))
}

function print(): void {
  const failed = totals.reduce((sum, total) => sum + total.failed, 0)
  const written = totals.reduce((sum, { acknowledged }) => sum + acknowledged.length, 0)
  console.log(`transfer of leadership, ${size} peers as ${size} processes, ${algorithm}`)
  console.log(`${machine}\n`)
  const row = (label: string, key: keyof Trial) => [
    label,
    ...percentileRow(trials.flatMap((it) => it[key])),
  ]
  const rows = [
    row('the call', 'callMs'),
    row('longest pause between writes at the old leader', 'atOldLeader'),
    row('… at the new leader', 'atNewLeader'),
    row('… at the other peers', 'elsewhere'),
    row('… at any peer, before the transfer', 'without'),
  ]
  console.log(markdown(['milliseconds', ...percentileHead], rows))
  const rate = `${written} writes in the whole run, ${failed} failed`
  console.log(`\n${trials.length} of ${wanted} transfers succeeded; ${rate}`)
  for (const reason of reasons) console.log(`  not: ${reason}`)
}
