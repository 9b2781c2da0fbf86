/**
 * Measures the cost of a leadership transfer under load: the longest time without an acknowledged
 * write at each peer, and the number of failed writes. Each peer is a process on this machine.
 *
 *     npm run bench -- transfer [trials] [algorithm]     default: 50 trials with bully
 *
 * All five peers write continuously, one value after another. The leader transfers to each other
 * peer in turn. An equally long period without a transfer shows the machine's own pauses.
 */
import { type ChildProcess, fork } from 'node:child_process'
import { randomBytes } from 'node:crypto'
import { availableParallelism, cpus } from 'node:os'
import { setTimeout as delay } from 'node:timers/promises'
import { monotonicMs } from '@quorate/test-support/monotonic'
import { percentileRow } from '@quorate/test-support/percentiles'
import { builtProgram } from '@quorate/tools/built-program'
import type { PeerMessage, PeerRequest } from './transfer-peer.ts'

const size = 5
const writers = 1
const limitMs = 20_000
/**
 * The time measured before the call and after its return, to include a baseline and after-effects.
 */
const marginMs = 60
const program = await builtProgram(new URL('transfer-peer.ts', import.meta.url))

class BenchPeer {
  id = ''
  leader: string | undefined
  readonly #child: ChildProcess
  #wanted:
    | { readonly type: PeerMessage['type']; readonly resolve: (reported: PeerMessage) => void }
    | undefined

  constructor(args: readonly string[]) {
    this.#child = fork(program, args, { stdio: ['ignore', 'inherit', 'inherit', 'ipc'] })
    this.#child.on('message', (reported: PeerMessage) => {
      if (reported.type === 'ready') this.id = reported.id
      if (reported.type === 'leader') this.leader = reported.id
      if (reported.type === this.#wanted?.type) this.#wanted.resolve(reported)
    })
  }

  report(asked: PeerRequest): void {
    this.#child.send(asked)
  }

  /** Only one request may be pending at a time. */
  async ask<T extends PeerMessage['type']>(type: T, asked: PeerRequest | undefined) {
    const answer = new Promise<PeerMessage>((resolve, reject) => {
      const timer = setTimeout(() => reject(new Error(`timed out waiting for "${type}"`)), limitMs)
      this.#wanted = {
        type,
        resolve: (reported) => {
          clearTimeout(timer)
          resolve(reported)
        },
      }
    })
    if (asked !== undefined) this.report(asked)
    return (await answer) as Extract<PeerMessage, { type: T }>
  }

  kill(): void {
    this.#child.kill('SIGKILL')
  }
}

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
if (!Number.isInteger(wanted) || wanted < 1 || !['bully', 'ring'].includes(algorithm)) {
  console.error('npm run bench -- transfer [trials] [algorithm]: trials from 1, bully or ring.')
  process.exit(2)
}
const cluster = `bench-${process.pid}-${randomBytes(3).toString('hex')}`
const peers = Array.from(
  { length: size },
  (_, i) => new BenchPeer([cluster, `p${i + 1}`, String(size), algorithm]),
)
process.once('exit', () => {
  for (const peer of peers) peer.kill()
})
for (const signal of ['SIGINT', 'SIGTERM'] as const) process.once(signal, () => process.exit(130))

await Promise.all(peers.map((peer) => peer.ask('ready', undefined)))
for (const peer of peers) peer.report({ type: 'write', writers })
await delay(1_000)
const trials: Trial[] = []
const reasons: string[] = []
for (let n = 0; n < wanted; n++) {
  const result = await trial(n)
  if (typeof result === 'string') reasons.push(result)
  else trials.push(result)
}
const totals = await Promise.all(
  peers.map((peer) => peer.ask('noted', { type: 'noted', since: 0 })),
)
print()
process.exit(0)

async function trial(n: number): Promise<Trial | string> {
  const leader = await leaderOf()
  const others = peers.filter((peer) => peer !== leader)
  const target = others[n % others.length] as BenchPeer
  const quietSince = monotonicMs()
  await delay(3 * marginMs)
  const quiet = await Promise.all(peers.map((peer) => pauseOf(peer, quietSince)))
  const since = monotonicMs()
  await delay(marginMs)
  const calledAt = monotonicMs()
  const reported = await leader.ask('transferred', { type: 'transfer', to: target.id })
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
  const { acknowledged } = await peer.ask('noted', { type: 'noted', since })
  return longestGap([since, ...acknowledged])
}

function longestGap(instants: readonly number[]): number {
  return Math.max(...instants.slice(1).map((at, i) => at - (instants[i] as number)))
}

/** Returns the leader once all peers agree on it. */
async function leaderOf(): Promise<BenchPeer> {
  const end = monotonicMs() + limitMs
  while (monotonicMs() < end) {
    const leader = peers.find(({ id }) => peers.every((peer) => peer.leader === id))
    if (leader !== undefined) return leader
    await delay(5)
  }
  throw new Error('the peers do not agree on a leader')
}

function print(): void {
  const failed = totals.reduce((sum, total) => sum + total.failed, 0)
  const written = totals.reduce((sum, { acknowledged }) => sum + acknowledged.length, 0)
  console.log(`transfer of leadership, ${size} peers as ${size} processes, ${algorithm}`)
  console.log(`${cpus()[0]?.model}, ${availableParallelism()} cores, Node ${process.version}\n`)
  const line = (label: string, cells: readonly string[]) =>
    console.log(label.padEnd(52) + cells.map((cell) => cell.padStart(9)).join(''))
  line('milliseconds', ['p50', 'p90', 'p99', 'max'])
  line('the call', percentileRow(trials.map(({ callMs }) => callMs)))
  line(
    'longest pause between writes at the old leader',
    percentileRow(trials.map((it) => it.atOldLeader)),
  )
  line('… at the new leader', percentileRow(trials.map((it) => it.atNewLeader)))
  line('… at the other peers', percentileRow(trials.flatMap(({ elsewhere }) => elsewhere)))
  const rate = `${written} writes in the whole run, ${failed} failed`
  line(
    '… at any peer, before the transfer',
    percentileRow(trials.flatMap(({ without }) => without)),
  )
  console.log(`\n${trials.length} of ${wanted} transfers succeeded; ${rate}`)
  for (const reason of reasons) console.log(`  not: ${reason}`)
}
