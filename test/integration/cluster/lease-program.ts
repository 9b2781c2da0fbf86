/**
 * One peer of `lease.real.spec.ts`, in a process of its own. The leader asks `isLeader` as fast as it can
 * and notes the answers, with instants of the clock that all processes share.
 *
 * The processes agree through files, which a loop that never yields can read. No step depends on how
 * long a process is descheduled, or on which of them leads when the order arrives.
 */
import { existsSync, readFileSync, writeFileSync } from 'node:fs'
import { join } from 'node:path'
import { setTimeout as delay } from 'node:timers/promises'
import { monotonicMs } from '@quorate/test-support/monotonic'
import { createPeer } from '@quorate/test-support/peers'
import type { Leadership, PeerOptions } from 'quorate'

/** The results of a loop that never yields. */
export interface Answers {
  /** The end of the lease when the loop began. Nothing can renew it during the loop. */
  readonly leaseUntil: number
  /** The time just before the last check that returned `true`. */
  readonly lastTrueAt: number
  /** The loop's first result, and a time just before it. */
  readonly first: { readonly answer: boolean; readonly at: number }
  /** The result after another peer was known to lead. */
  readonly last: boolean
  /** How often a `Leadership` obtained before the loop was still held after a `false`. */
  readonly heldBeyond: number
}

/** The first peer with a lease checks continuously, until another peer leads in a later term. */
export interface Order {
  /** Whether the checking process stops itself with SIGSTOP before its loop. */
  readonly stops: boolean
  /** An empty folder that all processes share. */
  readonly directory: string
}

export type Reported =
  | { readonly type: 'ready'; readonly id: string }
  | { readonly type: 'leader'; readonly id: string | undefined; readonly term: number }
  | { readonly type: 'answers'; readonly answers: Answers }
  /** `at` was read after the first check that returned `true`. */
  | { readonly type: 'leads'; readonly at: number }

interface Lease {
  readonly leadership: Leadership
  /** Read before the peer reported that it leads. */
  readonly heldAt: number
  readonly until: number
}

const parent = process.ppid
process.once('disconnect', () => process.exit())
const peer = await createPeer(JSON.parse(process.argv[2] ?? '{}') as PeerOptions)
peer.on('leader:change', ({ leader, term }) => report({ type: 'leader', id: leader?.id, term }))
process.once('message', (order: Order) => void takePart(order))
await peer.ready()
report({ type: 'ready', id: peer.id })

async function takePart({ stops, directory }: Order): Promise<void> {
  const asker = join(directory, 'asker')
  const successor = join(directory, 'successor')
  for (; !existsSync(successor); await delay(1)) {
    const lease = currentLease()
    if (lease === undefined) continue
    const at = monotonicMs()
    const { term } = lease.leadership
    if (createOnce(asker, String(term))) {
      return report({ type: 'answers', answers: ask(lease, stops, () => existsSync(successor)) })
    }
    // The file is empty until its creator has written the term.
    const askerTerm = Number.parseInt(readFileSync(asker, 'utf8'), 10)
    if (term > askerTerm && createOnce(successor, '')) report({ type: 'leads', at })
  }
}

function currentLease(): Lease | undefined {
  const heldAt = monotonicMs()
  const { leadership, leaseUntil } = peer
  if (leadership === undefined || leaseUntil === undefined) return undefined
  // In this order, a delay between the two readings makes the result later, never earlier.
  const remainingMs = leaseUntil - performance.now()
  return { leadership, heldAt, until: monotonicMs() + remainingMs }
}

/** No message or timer can update this peer during the loop, so only the clocks decide. */
function ask(lease: Lease, stops: boolean, hasSuccessor: () => boolean): Answers {
  if (stops) process.kill(process.pid, 'SIGSTOP')
  const first = { at: monotonicMs(), answer: peer.isLeader }
  let lastTrueAt = lease.heldAt
  let heldBeyond = 0
  while (!hasSuccessor()) {
    // If the test has died, no `disconnect` event can end this loop.
    if (process.ppid !== parent) process.exit()
    const at = monotonicMs()
    if (peer.isLeader) lastTrueAt = at
    else if (lease.leadership.isHeld) heldBeyond++
  }
  if (lease.leadership.isHeld) heldBeyond++
  return { leaseUntil: lease.until, lastTrueAt, first, last: peer.isLeader, heldBeyond }
}

/** Returns false if another process has created the file. */
function createOnce(path: string, text: string): boolean {
  try {
    writeFileSync(path, text, { flag: 'wx' })
    return true
  } catch (error) {
    if ((error as NodeJS.ErrnoException).code === 'EEXIST') return false
    throw error
  }
}

function report(reported: Reported): void {
  if (process.connected) process.send?.(reported, undefined, undefined, () => {})
}
