/**
 * A process of the soak: a peer whose application holds a lock and writes steadily. With
 * `worker: true`, the application also blocks its thread for seconds, again and again.
 * Usage: `holder.ts OPTIONS`, with the peer's options as JSON.
 */
import { once } from 'node:events'
import { setTimeout as delay } from 'node:timers/promises'
import { report } from '@quorate/test-support/processes/parent'
import { createPeer, type PeerOptions } from 'quorate'
import { lock } from 'quorate/recipes'
import type { Tally } from './tally.ts'

export type Request = 'view' | 'begin' | 'tally'
export type Message =
  | { readonly type: 'ready' }
  | {
      readonly type: 'view'
      readonly leader: string
      readonly term: number
      readonly voters: number
      readonly isConnected: boolean
    }
  | { readonly type: 'tally'; readonly tally: Tally }
  | { readonly type: 'incident'; readonly text: string }

const sampleMs = 10
const writePauseMs = 50
const blockMs = { least: 2_000, most: 5_000 }
const betweenBlocksMs = { least: 3_000, most: 12_000 }

const options = JSON.parse(process.argv[2] ?? '{}') as PeerOptions
const isWorker = options.worker === true
const incident = (text: string) => report<Message>({ type: 'incident', text })
const log = (...words: unknown[]) =>
  incident(words.filter((it) => typeof it === 'string').join(' '))
const logger = { debug: () => {}, info: () => {}, warn: log, error: log }
const peer = await createPeer({ ...options, logger })
peer.on('fatal', ({ error }) => {
  console.error(error)
  process.exit(1)
})

const counts = {
  expiries: 0,
  locks: 0,
  lostLocks: 0,
  suspensions: 0,
  writes: 0,
  failedWrites: 0,
  fastestWriteMs: Number.POSITIVE_INFINITY,
  slowestWriteMs: 0,
  blocks: 0,
  longestStallMs: 0,
  leastSessionLeftMs: Number.POSITIVE_INFINITY,
  leastLeaseLeftMs: Number.POSITIVE_INFINITY,
}
let sampledAt = 0

await peer.ready()
let before = peer.inspect()

process.on('message', (request: Request) => {
  if (request === 'begin') return begin()
  if (request === 'tally') return report<Message>({ type: 'tally', tally: tally() })
  const { term, voters, session } = peer.inspect()
  const isConnected = session.status === 'connected'
  report<Message>({
    type: 'view',
    leader: peer.leader?.name ?? '',
    term,
    voters: voters.length,
    isConnected,
  })
})
report<Message>({ type: 'ready' })

function begin(): void {
  before = peer.inspect()
  peer.on('session:suspend', () => counts.suspensions++)
  peer.on('session:expire', () => {
    counts.expiries++
    incident('its session expired')
  })
  peer.on('leader:change', ({ leader, term }) => {
    incident(`its leader is ${leader?.name ?? 'unknown'} in term ${term}`)
  })
  sampledAt = performance.now()
  setInterval(sample, sampleMs)
  void keepWriting()
  if (isWorker) void keepBlocking()
  void keepLock()
}

/** With a worker thread, both deadlines come from shared memory, so they are current in a block. */
function sample(): void {
  const now = performance.now()
  const { session } = peer.state
  const sessionLeftMs = session.isHeld ? session.deadline - now : 0
  const leaseLeftMs = (peer.leaseUntil ?? Number.POSITIVE_INFINITY) - now
  const hasLostLease = before.isLeader && !peer.isLeader
  counts.leastSessionLeftMs = Math.min(counts.leastSessionLeftMs, sessionLeftMs)
  counts.leastLeaseLeftMs = Math.min(counts.leastLeaseLeftMs, hasLostLease ? 0 : leaseLeftMs)
  counts.longestStallMs = Math.max(counts.longestStallMs, now - sampledAt - sampleMs)
  sampledAt = now
}

async function keepLock(): Promise<void> {
  for (;;) {
    try {
      const { signal } = await lock(peer, peer.name).acquire()
      counts.locks++
      if (!signal.aborted) await once(signal, 'abort')
      counts.lostLocks++
    } catch (error) {
      incident(`it did not get its lock: ${error}`)
      await delay(writePauseMs)
    }
  }
}

async function keepWriting(): Promise<void> {
  for (;;) {
    const { blocks } = counts
    const since = performance.now()
    try {
      await peer.state.text.set(`/soak/${peer.name}`, String(counts.writes))
      const tookMs = performance.now() - since
      counts.writes++
      counts.fastestWriteMs = Math.min(counts.fastestWriteMs, tookMs)
      if (counts.blocks === blocks) counts.slowestWriteMs = Math.max(counts.slowestWriteMs, tookMs)
    } catch (error) {
      counts.failedWrites++
      incident(`a write failed: ${error}`)
    }
    await delay(writePauseMs)
  }
}

/** Every other block computes. The rest sleep, as a synchronous call to the system does. */
async function keepBlocking(): Promise<void> {
  const neverSet = new Int32Array(new SharedArrayBuffer(4))
  for (;;) {
    await delay(randomMs(betweenBlocksMs))
    const isComputing = ++counts.blocks % 2 === 1
    const end = performance.now() + randomMs(blockMs)
    while (performance.now() < end) {
      if (!isComputing) Atomics.wait(neverSet, 0, 0, sampleMs)
      if (performance.now() >= sampledAt + sampleMs) sample()
    }
  }
}

function randomMs({ least, most }: typeof blockMs): number {
  return least + Math.random() * (most - least)
}

function tally(): Tally {
  const { term, isLeader, voters, marks } = peer.inspect()
  return {
    ...counts,
    name: peer.name,
    role: isLeader ? 'leader' : voters.includes(peer.id) ? 'follower' : 'learner',
    isWorker,
    newTerms: term - before.term,
    heartbeatCopies: (marks['heartbeat-copied'] ?? 0) - (before.marks['heartbeat-copied'] ?? 0),
  }
}
