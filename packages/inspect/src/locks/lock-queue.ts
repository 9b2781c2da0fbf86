/** The holders and waiters of one lock, semaphore or election, by the recipes' own rules. */
import type { QueueEntry, RecipeKind } from '@quorate/recipes'
import {
  countHolders,
  decodeTag,
  electionRules,
  joinTwins,
  lockRules,
  queueEntry,
  readWriteRules,
  semaphoreRules,
} from '@quorate/recipes/internal'
import type { CopyView } from '../outage/copy-view.ts'

/** The recipes that have a wait queue. */
export type LockKind = Extract<
  RecipeKind,
  'locks' | 'read-write-locks' | 'semaphores' | 'elections'
>

const rulesOf: Record<LockKind, typeof semaphoreRules> = {
  locks: () => lockRules,
  'read-write-locks': () => readWriteRules,
  semaphores: semaphoreRules,
  elections: () => electionRules,
}

/** A contender's value is small. Parsing a larger one could take long. */
const maxTagBytes = 64 * 1024

export function isLockKind(kind: string): kind is LockKind {
  return Object.hasOwn(rulesOf, kind)
}

/** The names of a kind's keys start with one of these, such as `read` or `write`. */
export function modesOf(kind: LockKind): string[] {
  return Object.keys(rulesOf[kind](1))
}

/**
 * Takes a queue's contenders in log order, or the first few, and leaves out those whose keys are gone.
 * It reads all keys in one step, so that it never shows two holders that did not hold together.
 */
export function lockQueue(
  { state }: CopyView,
  kind: LockKind,
  contenders: readonly Pick<QueueEntry, 'path' | 'mode'>[],
): QueueEntry[] {
  const queue = contenders.flatMap(({ path, mode }) => {
    const value = state.local.get(path)?.value
    if (value === undefined) return []
    return { path, mode, tag: value.length > maxTagBytes ? undefined : decodeTag(value) }
  })
  // Of two contenders that disagree on a semaphore's permits, the later one leaves.
  const stated = queue.find(({ tag }) => tag?.permits !== undefined)?.tag?.permits
  const holders = countHolders(queue, rulesOf[kind](Math.max(1, stated ?? 1)))
  return joinTwins(
    state.local,
    queue.map((one, i) => queueEntry(one, one.tag, i < holders)),
  )
}

/** A lock with a reader or a writer in its queue shows as a read-write lock. */
export function shownKind(kind: LockKind, queue: readonly Pick<QueueEntry, 'mode'>[]): LockKind {
  return kind === 'locks' && queue.some(({ mode }) => mode !== 'lock') ? 'read-write-locks' : kind
}
