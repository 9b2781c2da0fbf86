/**
 * A semaphore: a limited number of holders at a time, first come, first served.
 *
 * Safety: a contender holds a permit when fewer than `permits` keys precede its own, so the holders
 * are the front of the queue. All users must pass the same number. If two disagree, the one later
 * in the log sees the other's key and fails.
 *
 * Tokens only order the holders by arrival. A guard that accepts only the highest token would
 * reject the other valid holders, so use a `lock` for a resource that needs fencing.
 */
import { requireFields } from '@quorate/peer/stateless'
import { checkNoMore, checkPeer, type RecipePeer, requireWhole } from '../arguments.ts'
import { recipePath } from '../names/recipe-keys.ts'
import { type Acquirable, acquirable, type Queued, queued } from './lock.ts'
import { permitRule } from './permit-rule.ts'
import { WaitQueue } from './wait-queue.ts'

export interface SemaphoreOptions {
  /** The maximum number of holders, from 1 to 1,000. */
  readonly permits: number
}

/** `acquire` also throws ERR_QUORATE_PERMITS if another user passed a different number. */
export type Semaphore = Acquirable & Queued

const maxPermits = 1_000

export function semaphore(peer: RecipePeer, name: string, options: SemaphoreOptions): Semaphore
export function semaphore(
  peer: RecipePeer,
  name: string,
  options: SemaphoreOptions,
  ...extra: unknown[]
): Semaphore {
  checkPeer(peer)
  checkNoMore('semaphore(peer, name, options)', extra)
  requireFields(undefined, options, ['permits'])
  const { permits } = options
  requireWhole('permits', permits, 1, maxPermits)
  const folder = recipePath('semaphores', name)
  const rule = permitRule(peer.state, { name, folder, permits })
  const waitQueue = new WaitQueue(peer, () => [folder], rule)
  const labels = [`semaphore ${JSON.stringify(name)}`]
  return { ...acquirable({ peer, name, labels }, waitQueue, 'permit'), ...queued(waitQueue) }
}
