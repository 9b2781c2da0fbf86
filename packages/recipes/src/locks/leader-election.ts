/**
 * Elects one leader for a job among the peers that campaign. A cluster can have any number of
 * elections, each with its own leader. Use this for jobs; `peer.leader` is the leader of the
 * cluster itself.
 *
 * Safety: as with `lock`, the candidate with the lowest key leads, and its leadership ends locally
 * before the cluster can delete the key. Candidates lead in queue order, and only the next one is
 * woken when the leader leaves.
 */
import type { Waiting } from 'quorate'
import { checkName, checkOptions, checkPeer, type RecipePeer } from '../arguments.ts'
import type { Held } from '../ephemeral/held.ts'
import { endingIterator } from '../waiting/ending-iterator.ts'
import { exclusive } from './rules.ts'
import { type ForceReleaseOptions, type QueueEntry, WaitQueue } from './wait-queue.ts'

/** This peer's leadership of an election. */
export interface Leadership extends AsyncDisposable {
  /** Higher than the token of every earlier leader. */
  readonly fencingToken: bigint
  /** Aborts as soon as leadership may be lost, or when the leader resigns. */
  readonly signal: AbortSignal
  /** Whether this peer still leads, checked against the clocks on each read. */
  readonly isHeld: boolean
  /** Ends the leadership at once, and resolves when the next candidate can lead. */
  resign: (options?: Waiting) => Promise<void>
}

export interface LeaderElection {
  /** Waits in the queue until this peer leads. Rejects like a lock's `acquire`. */
  campaign: (options?: Waiting) => Promise<Leadership>
  /**
   * Yields the current leader and each change, as this replica sees them, or undefined if there is
   * no leader. A slow reader gets only the latest value. Rejects with the reason of the signal.
   */
  observe: (options?: Waiting) => AsyncGenerator<QueueEntry | undefined, void, undefined>
  /** Lists the leader, then the waiting candidates in order. */
  queue: (options?: Waiting) => Promise<QueueEntry[]>
  /** Removes the leader, or one `entry` of the queue, like a lock's `forceRelease`. */
  forceResign: (options?: ForceReleaseOptions) => Promise<QueueEntry[]>
}

/** Returns the cluster-wide election with this name. */
export function leaderElection(peer: RecipePeer, name: string): LeaderElection {
  checkPeer(peer)
  const folder = `/recipes/elections/${checkName(name)}`
  const waitQueue = new WaitQueue(peer, { folder, rules: { candidate: exclusive } })
  return {
    campaign: async (options = {}) => leadershipOf(await waitQueue.acquire('candidate', options)),
    observe(options = {}) {
      checkOptions(options)
      return endingIterator((signal) => observe(peer, waitQueue, folder, signal), options.signal)
    },
    queue: (options = {}) => waitQueue.queue(options),
    forceResign: (options = {}) => waitQueue.forceRelease(options),
  }
}

function leadershipOf(held: Held): Leadership {
  const resign = (options?: Waiting) => held.release(options)
  return {
    fencingToken: held.fencingToken,
    signal: held.signal,
    get isHeld() {
      return held.isHeld
    },
    resign,
    [Symbol.asyncDispose]: () => resign(),
  }
}

async function* observe(
  { state }: RecipePeer,
  waitQueue: WaitQueue,
  folder: string,
  signal: AbortSignal,
): AsyncGenerator<QueueEntry | undefined, void, undefined> {
  let reported: string | undefined
  let isFirst = true
  for await (const _ of state.watch(folder, { from: 'snapshot', signal })) {
    const leader = waitQueue.localHolder()
    if (!isFirst && leader?.path === reported) continue
    isFirst = false
    reported = leader?.path
    yield leader
  }
}
