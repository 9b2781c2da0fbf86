/**
 * Measures the time from a kill -9 or SIGSTOP of the leader to the next acknowledged write, and
 * where that time goes. Each peer is a process on this machine.
 *
 *     npm run bench -- failover [trials] [peers]   default: 50 trials with 5 peers
 *     npm run bench -- failover --transport quic   QUIC, which gives no crash evidence
 *     npm run bench -- failover --fault stop       SIGSTOP, which only the timeouts detect
 *     npm run bench -- failover --timing economy
 *
 * The cluster is idle before each trial, as most are when they lose their leader. A follower writes
 * every 2 ms without waiting for earlier writes. The measured write is the first one submitted
 * after the fault, and all times come from one monotonic clock. Only a minority of the voters may
 * die, so a cluster of five serves two trials, and a cluster of three serves one.
 */

import { randomBytes } from 'node:crypto'
import { tmpdir } from 'node:os'
import { join } from 'node:path'
import { setTimeout as delay } from 'node:timers/promises'
import { parseArgs } from 'node:util'
import { percentileHead, percentileRow } from '@quorate/test-support/percentiles'
import { builtProgram } from '@quorate/tools/built-program'
import { machine } from '../harness/machine.ts'
import { markdown } from '../harness/markdown.ts'
import { isWhole, requireUsage } from '../harness/usage.ts'
import { agreedLeader, ClusterPeer } from './cluster-peer.ts'
import type { PeerMessage, PeerRequest, RecordedEvent } from './failover-peer.ts'

/** Peers exchange many messages just after they start, so each trial waits this long. */
const restMs = 3_000
const program = await builtProgram(new URL('failover-peer.ts', import.meta.url))
const env = { NODE_COMPILE_CACHE: join(tmpdir(), 'node-compile-cache'), ...process.env }

/** Milliseconds from the fault to each of these, in this order. */
const stages = {
  closed: 'first follower sees its stream to the leader closed',
  closedMost: 'majority of the followers sees it',
  proven: 'first follower has crash evidence: its dial is refused',
  provenMost: 'majority of the followers has it',
  elected: 'a new leader is elected',
  named: 'every follower names it',
  acknowledged: 'next write, submitted after the fault, is acknowledged',
} as const

const faults = { kill: 'SIGKILL', stop: 'SIGSTOP' } as const
type Fault = keyof typeof faults
type Stage = keyof typeof stages
type Trial = Readonly<Record<Stage, number>>
type BenchPeer = ClusterPeer<PeerMessage, PeerRequest>

const { wanted, size, transport, fault, timing } = readArguments()
const trialsPerCluster = Math.floor((size - 1) / 2)

console.log(
  `${fault === 'kill' ? 'kill -9' : 'SIGSTOP'} of the leader, ${size} peers as ${size} processes over ${transport.toUpperCase()}, ${wanted} trials`,
)
console.log(`${machine}\n`)
const trials: Trial[] = []
while (trials.length < wanted) {
  const cluster = `bench-${process.pid}-${randomBytes(3).toString('hex')}`
  const start = (name: string): BenchPeer =>
    new ClusterPeer(program, [cluster, name, String(size), transport, timing], env)
  const peers = Array.from({ length: size }, (_, i) => start(`p${i + 1}`))
  const healthy = new Set(peers)
  await Promise.all(peers.map((peer) => peer.next('ready')))
  for (let n = 0; n < trialsPerCluster && trials.length < wanted; n++) {
    await delay(restMs)
    trials.push(await trial(healthy))
    if (process.stderr.isTTY) process.stderr.write(`\r${trials.length} of ${wanted} `)
  }
  await Promise.all(peers.map((peer) => peer.kill()))
}
if (process.stderr.isTTY) process.stderr.write('\r')
print(
  'milliseconds since the fault',
  Object.entries(stages).map(([stage, label]) => [label, undefined, stage as Stage]),
)
print('where the time goes', [
  ['the kernel closes the dead process', undefined, 'closed'],
  ['closed stream → crash evidence', 'closed', 'proven'],
  ['crash evidence → elected', 'proven', 'elected'],
  ...(transport === 'quic' || fault === 'stop'
    ? [['election timeout and election', undefined, 'elected'] as const]
    : []),
  ['elected → write acknowledged', 'elected', 'acknowledged'],
])

function readArguments() {
  const options = {
    transport: { type: 'string', default: 'tcp' },
    fault: { type: 'string', default: 'kill' },
    timing: { type: 'string', default: 'lan' },
  } as const
  const { positionals, values } = parseArgs({ options, allowPositionals: true, strict: false })
  const [trials = 50, peers = 5] = positionals.map(Number)
  const { transport, fault, timing } = values
  const isKnown = (transport === 'tcp' || transport === 'quic') && isFault(fault)
  requireUsage(
    isKnown &&
      (timing === 'lan' || timing === 'economy') &&
      isWhole(trials, 1) &&
      isWhole(peers, 3, 9),
    'failover [--transport tcp|quic] [--fault kill|stop] [--timing lan|economy] [trials] [peers]: trials from 1, peers from 3 to 9',
  )
  return { wanted: trials, size: peers, transport, fault, timing }
}

function isFault(name: unknown): name is Fault {
  return typeof name === 'string' && Object.hasOwn(faults, name)
}

/** Runs one trial, and removes the failed leader from `healthy`. */
async function trial(healthy: Set<BenchPeer>): Promise<Trial> {
  const leader = await agreedLeader([...healthy])
  const term = leader.term
  healthy.delete(leader)
  const followers = [...healthy]
  const [writer] = followers
  if (writer === undefined) throw new Error('the cluster needs more than one peer')
  await writer.ask({ type: 'write' }, 'wrote')

  const since = leader.signal(faults[fault])
  const request = { type: 'noted', since, laterThanTerm: term } as const
  const byWriter = await writer.ask(request, 'noted')
  writer.send({ type: 'rest' })
  await agreedLeader(followers)
  const others = followers.filter((peer) => peer !== writer)
  const byOthers = await Promise.all(others.map((peer) => peer.ask(request, 'noted')))
  const noted = [byWriter, ...byOthers].map((reported) => reported.noted)
  return measured(noted, { leader: leader.id, since, term })
}

interface LeaderFailure {
  readonly leader: string
  readonly since: number
  readonly term: number
}

/** Combines the events that each follower recorded. */
function measured(
  noted: readonly (readonly RecordedEvent[])[],
  { leader, since, term }: LeaderFailure,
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

/** A row's label, and the stages at which its time starts and ends. No start means the fault. */
type Span = readonly [label: string, from: Stage | undefined, to: Stage]

function print(title: string, spans: readonly Span[]): void {
  const rows = spans.flatMap(([label, from, to]) => {
    const all = trials.map((one) => one[to] - (from === undefined ? 0 : one[from]))
    const seen = all.filter(Number.isFinite)
    return seen.length === 0 ? [] : [[label, ...percentileRow(seen)]]
  })
  console.log(`${markdown([title, ...percentileHead], rows)}\n`)
}
