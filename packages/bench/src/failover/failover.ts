/**
 * Measures the time from a kill -9 or SIGSTOP of the leader to the next acknowledged write, and
 * where that time goes. Each peer is a process on this machine.
 *
 *     npm run bench -- failover [trials] [peers]   default: 50 trials with 5 peers
 *     npm run bench -- failover --transport quic   QUIC, which gives no crash evidence
 *     npm run bench -- failover --fault stop       SIGSTOP, which only the timeouts detect
 *
 * The cluster is idle before each trial, as most are when they lose their leader. A follower writes
 * every 2 ms without waiting for earlier writes. The measured write is the first one submitted
 * after the fault, and all times come from one monotonic clock. Only a minority of the voters may
 * die, so a cluster of five serves two trials, and a cluster of three serves one.
 */
import { type ChildProcess, fork } from 'node:child_process'
import { randomBytes } from 'node:crypto'
import { once } from 'node:events'
import { availableParallelism, cpus, tmpdir } from 'node:os'
import { join } from 'node:path'
import { setTimeout as delay } from 'node:timers/promises'
import { parseArgs } from 'node:util'
import { monotonicMs } from '@quorate/test-support/monotonic'
import { percentileRow } from '@quorate/test-support/percentiles'
import { builtProgram } from '@quorate/tools/built-program'
import type { PeerMessage, PeerRequest, RecordedEvent } from './failover-peer.ts'

const limitMs = 20_000
/** Peers exchange many messages just after they start, so each trial waits this long. */
const restMs = 3_000
const program = await builtProgram(new URL('failover-peer.ts', import.meta.url))
const env = { NODE_COMPILE_CACHE: join(tmpdir(), 'node-compile-cache'), ...process.env }

/** Milliseconds from the fault to each of these, in this order. */
const stages = {
  closed: 'first survivor sees its stream to the leader closed',
  closedMost: 'majority of the survivors sees it',
  proven: 'first survivor has crash evidence: its dial is refused',
  provenMost: 'majority of the survivors has it',
  elected: 'a new leader is elected',
  named: 'every survivor names it',
  acknowledged: 'next write, submitted after the fault, is acknowledged',
} as const

const faults = { kill: 'SIGKILL', stop: 'SIGSTOP' } as const
type Fault = keyof typeof faults
type Stage = keyof typeof stages
type Trial = Readonly<Record<Stage, number>>

class BenchPeer {
  id = ''
  leader: { id: string | undefined; term: number } | undefined
  readonly #child: ChildProcess
  readonly #waits = new Set<() => void>()
  #reported: PeerMessage[] = []

  constructor(cluster: string, name: string) {
    this.#child = fork(program, [cluster, name, String(size), transport], {
      env,
      execArgv: [],
      stdio: ['ignore', 'inherit', 'inherit', 'ipc'],
    })
    this.#child.on('message', (reported: PeerMessage) => {
      this.#reported.push(reported)
      if (reported.type === 'ready') this.id = reported.id
      if (reported.type === 'leader') this.leader = { id: reported.id, term: reported.term }
      for (const look of this.#waits) look()
    })
  }

  ask(asked: PeerRequest): void {
    this.#reported = this.#reported.filter(({ type }) => type === 'ready' || type === 'leader')
    this.#child.send(asked)
  }

  /** Returns the time just before the signal was sent. */
  signal(signal: 'SIGKILL' | 'SIGSTOP'): number {
    const at = monotonicMs()
    this.#child.kill(signal)
    return at
  }

  async gone(): Promise<void> {
    if (this.#child.exitCode === null && this.#child.signalCode === null) {
      await once(this.#child, 'exit')
    }
  }

  /** Resolves with the first answer of this type since the last request. */
  async reported<T extends PeerMessage['type']>(
    type: T,
  ): Promise<Extract<PeerMessage, { type: T }>> {
    const seen = Promise.withResolvers<Extract<PeerMessage, { type: T }>>()
    const look = () => {
      const found = this.#reported.find((reported) => reported.type === type)
      if (found !== undefined) seen.resolve(found as Extract<PeerMessage, { type: T }>)
    }
    const timer = setTimeout(
      () => seen.reject(new Error(`timed out waiting for "${type}"`)),
      limitMs,
    )
    this.#waits.add(look)
    look()
    try {
      return await seen.promise
    } finally {
      clearTimeout(timer)
      this.#waits.delete(look)
    }
  }
}

const { wanted, size, transport, fault } = readArguments()
const trialsPerCluster = Math.floor((size - 1) / 2)
const running = new Set<BenchPeer>()
process.once('exit', () => {
  for (const peer of running) peer.signal('SIGKILL')
})
for (const signal of ['SIGINT', 'SIGTERM'] as const) process.once(signal, () => process.exit(130))

console.log(
  `${fault === 'kill' ? 'kill -9' : 'SIGSTOP'} of the leader, ${size} peers as ${size} processes over ${transport.toUpperCase()}, ${wanted} trials`,
)
console.log(`${cpus()[0]?.model}, ${availableParallelism()} cores, Node ${process.version}\n`)
const trials: Trial[] = []
while (trials.length < wanted) {
  const cluster = `bench-${process.pid}-${randomBytes(3).toString('hex')}`
  const peers = Array.from({ length: size }, (_, i) => new BenchPeer(cluster, `p${i + 1}`))
  for (const peer of peers) running.add(peer)
  const well = new Set(peers)
  await Promise.all(peers.map((peer) => peer.reported('ready')))
  for (let n = 0; n < trialsPerCluster && trials.length < wanted; n++) {
    await delay(restMs)
    trials.push(await trial(well))
    if (process.stderr.isTTY) process.stderr.write(`\r${trials.length} of ${wanted} `)
  }
  for (const peer of peers) peer.signal('SIGKILL')
  await Promise.all(peers.map((peer) => peer.gone()))
  running.clear()
}
if (process.stderr.isTTY) process.stderr.write('\r')
print(trials)

function readArguments() {
  const options = {
    transport: { type: 'string', default: 'tcp' },
    fault: { type: 'string', default: 'kill' },
  } as const
  const { positionals, values } = parseArgs({ options, allowPositionals: true, strict: false })
  const [trials = 50, peers = 5] = positionals.map(Number)
  const { transport, fault } = values
  const isKnown = (transport === 'tcp' || transport === 'quic') && isFault(fault)
  const areTrials = Number.isInteger(trials) && trials >= 1
  if (!isKnown || !areTrials || !Number.isInteger(peers) || peers < 3 || peers > 9) {
    console.error(
      'npm run bench -- failover [--transport tcp|quic] [--fault kill|stop] [trials] [peers]',
    )
    console.error('trials from 1, peers from 3 to 9')
    process.exit(2)
  }
  return { wanted: trials, size: peers, transport, fault }
}

function isFault(name: unknown): name is Fault {
  return typeof name === 'string' && Object.hasOwn(faults, name)
}

/** Runs one trial, and removes the failed leader from `well`. */
async function trial(well: Set<BenchPeer>): Promise<Trial> {
  const leader = await leaderOf([...well])
  const term = leader.leader?.term ?? 0
  well.delete(leader)
  const survivors = [...well]
  const [writer] = survivors
  if (writer === undefined) throw new Error('the cluster needs more than one peer')
  writer.ask({ type: 'write' })
  await writer.reported('wrote')

  const since = leader.signal(faults[fault])
  writer.ask({ type: 'noted', since, laterThanTerm: term })
  const byWriter = await writer.reported('noted')
  writer.ask({ type: 'rest' })
  await leaderOf(survivors)
  const others = survivors.filter((peer) => peer !== writer)
  for (const peer of others) peer.ask({ type: 'noted', since, laterThanTerm: term })
  const byOthers = await Promise.all(others.map((peer) => peer.reported('noted')))
  const noted = [byWriter, ...byOthers].map((reported) => reported.noted)
  return measured(noted, { leader: leader.id, since, term })
}

/** Returns the leader once all of these peers agree on it. */
async function leaderOf(peers: readonly BenchPeer[]): Promise<BenchPeer> {
  const end = monotonicMs() + limitMs
  while (monotonicMs() < end) {
    const first = peers[0]?.leader
    const isAgreed = peers.every(
      ({ leader }) => leader?.id === first?.id && leader?.term === first?.term,
    )
    const leader = peers.find(({ id }) => id === first?.id)
    if (isAgreed && leader !== undefined) return leader
    await delay(5)
  }
  throw new Error('the peers do not agree on a leader')
}

interface Fall {
  readonly leader: string
  readonly since: number
  readonly term: number
}

/** Combines the events that each survivor recorded. */
function measured(
  noted: readonly (readonly RecordedEvent[])[],
  { leader, since, term }: Fall,
): Trial {
  const first = (matches: (it: RecordedEvent) => boolean) =>
    noted
      .map((own) => own.find(matches)?.at)
      .filter((at) => at !== undefined)
      .sort((a, b) => a - b)
      .map((at) => at - since)
  const most = Math.floor(noted.length / 2)
  const closed = first(({ what, peer }) => what === 'closed' && peer === leader)
  const proven = first(({ what, peer }) => what === 'refused' && peer === leader)
  const named = first((it) => it.what === 'leader' && it.term > term && it.peer !== '')
  const acknowledged = first(
    (it) => it.what === 'acknowledged' && it.term > term && Number(it.peer) > since,
  )
  const at = (instants: readonly number[], index: number) => instants[index] ?? Number.NaN
  return {
    closed: at(closed, 0),
    closedMost: at(closed, most),
    proven: at(proven, 0),
    provenMost: at(proven, most),
    elected: at(named, 0),
    named: at(named, noted.length - 1),
    acknowledged: at(acknowledged, 0),
  }
}

function print(all: readonly Trial[]): void {
  const columns = Math.max(...Object.values(stages).map(({ length }) => length))
  const line = (label: string, cells: readonly string[]) =>
    console.log(label.padEnd(columns) + cells.map((cell) => cell.padStart(9)).join(''))
  line('milliseconds since the fault', ['p50', 'p90', 'p99', 'max'])
  for (const [stage, label] of Object.entries(stages) as [Stage, string][]) {
    const spans = all.map((one) => one[stage]).filter(Number.isFinite)
    if (spans.length > 0) line(label, percentileRow(spans))
  }
  const gaps: readonly (readonly [string, Stage | undefined, Stage])[] = [
    ['the kernel closes the dead process', undefined, 'closed'],
    ['closed stream → crash evidence', 'closed', 'proven'],
    ['crash evidence → elected', 'proven', 'elected'],
    ...(transport === 'quic' || fault === 'stop'
      ? [['election timeout and election', undefined, 'elected'] as const]
      : []),
    ['elected → write acknowledged', 'elected', 'acknowledged'],
  ]
  console.log()
  line('where the time goes', ['p50', 'p90', 'p99', 'max'])
  for (const [label, from, to] of gaps) {
    const spans = all.map((one) => one[to] - (from === undefined ? 0 : one[from]))
    const seen = spans.filter(Number.isFinite)
    if (seen.length > 0) line(label, percentileRow(seen))
  }
}
