/** Storage errors. Each names the directory, the problem and the remedy. */
import { QuorateError } from '@quorate/kernel'

export type StorageProblem =
  /** Another process, or another peer in this process, has it open. */
  | 'in-use'
  /** Its contents are corrupt or incomplete. */
  | 'damaged'
  | 'other-cluster'
  /** It was copied or restored since its last use. */
  | 'copied'
  /** Written by another version. */
  | 'other-format'
  /** The system does not let this process read or write there. */
  | 'unusable'
  /** A write failed while the peer was running. Nothing that depended on it was acknowledged. */
  | 'write-failed'
  /** A write is waiting for free disk space. */
  | 'no-space'
  /** A write is taking far too long, and the peer is waiting for it. */
  | 'no-answer'
  /** Its files are gone, and writes wait. */
  | 'deleted'

/** On an empty directory, that option starts a second cluster. */
const removeExpect = 'remove any `bootstrap: { expect: 1 }` if the cluster has other peers'
const startEmpty = `move it away, ${removeExpect}, and start with an empty directory: the peer then joins as a new member`

const advice = {
  'in-use': `one directory belongs to one process: stop the other one, or name another directory and ${removeExpect}`,
  damaged: startEmpty,
  'other-cluster': `name the directory of this cluster, or an empty one and ${removeExpect}`,
  copied: `if the original is gone for good and never ran since, start with storage.adopt: true; otherwise ${startEmpty}`,
  'other-format': `start it with the version that wrote it; or ${startEmpty}`,
  unusable: 'nothing was changed there: fix the cause and start again',
  'no-space':
    'free some disk space: pending writes then complete, and meanwhile the peer reads and does not vote; if the directory has a folder set-aside, delete the copies there that you no longer need',
  'no-answer': 'check that disk: meanwhile the peer reads and does not vote',
  deleted: `the peer reads and does not vote, and a restart loses its data; first save the keys with quorate backup, then ${removeExpect} and restart one replica at a time on an empty directory`,
  'write-failed': 'the peer has stopped: fix the cause and start it again on the same directory',
} satisfies Record<StorageProblem, string>

/** `what` follows the directory's name in the message, such as "was written by another version". */
export function storageError(
  problem: StorageProblem,
  directory: string,
  what: string,
  cause?: unknown,
): QuorateError {
  const finding = `the storage directory ${directory} ${what}`
  const text = `${finding}; ${advice[problem]}`
  const error = new QuorateError('ERR_QUORATE_STORAGE', text, { directory, problem }, { cause })
  // For `Ports.damage`. It is not enumerable, so that a logger does not print the text twice.
  return Object.defineProperty(error, 'finding', { value: finding })
}

/**
 * The error for a write that has not finished after `waitedMs`. `data.waitsFor` is `'thread-pool'`
 * if libuv's pool had no free thread, and `'disk'` otherwise.
 */
export function stalledWriteError(
  directory: string,
  waitedMs: number,
  isPoolFull: boolean,
): QuorateError {
  const remedy = isPoolFull
    ? "libuv's thread pool is full, so the write may not have reached the disk; start the process " +
      'with a larger UV_THREADPOOL_SIZE (default 4), or run fewer fs, crypto, zlib and dns.lookup ' +
      'calls at once; meanwhile the peer reads and does not vote'
    : advice['no-answer']
  const text = `the storage directory ${directory} has not completed a write for ${waitedMs / 1_000} s; ${remedy}`
  const data = { directory, problem: 'no-answer', waitsFor: isPoolFull ? 'thread-pool' : 'disk' }
  return new QuorateError('ERR_QUORATE_STORAGE', text, data)
}

/** The warning of a peer that has a new identity. `copy` is undefined for a peer in memory. */
export function rejoinWarning(reason: string, copy?: string): Error {
  const files = copy === undefined ? '' : `; its old files are in ${copy}`
  const page = 'see "A device rejoins by itself" in docs/how-to/recover.md'
  return new Error(`${reason}; it joins with a new identity${files} (${page})`)
}

/** Converts a system or database error from opening. A `QuorateError` is returned unchanged. */
export function openError(directory: string, error: unknown): QuorateError {
  if (error instanceof QuorateError) return error
  if (codesOf(error).includes('LEVEL_LOCKED')) {
    return storageError('in-use', directory, 'is open elsewhere', error)
  }
  const reason = reasonOf(error)
  if (isCorruption(error) || isIncomplete(error)) {
    // LevelDB uses the file CURRENT to decide whether a store exists.
    const isGone = reason.includes('create_if_missing')
    const what = isGone ? "the file CURRENT in its folder 'store' is missing" : reason
    return storageError('damaged', directory, `is damaged: ${what}`, error)
  }
  return storageError('unusable', directory, `cannot be used (${reason})`, error)
}

/** Whether the directory was refused as corrupt, or as a copy. Either may lack its identity's votes. */
export function isDamage(error: unknown): error is QuorateError {
  const problem = error instanceof QuorateError && error.data.problem
  return problem === 'damaged' || problem === 'copied'
}

/** Whether the database reported corruption. */
export function isCorruption(error: unknown): boolean {
  return codesOf(error).includes('LEVEL_CORRUPTION')
}

/** Whether the database lacks a file that it needs. Node words a missing file differently. */
export function isIncomplete(error: unknown): boolean {
  return /does not exist|No such file|cannot find the file/.test(reasonOf(error))
}

function codesOf(error: unknown): readonly (string | undefined)[] {
  const { code, cause } = error as { code?: string; cause?: { code?: string } }
  return [code, cause?.code]
}

const lacks: readonly unknown[] = ['ENOSPC', 'EDQUOT', 'EMFILE', 'ENFILE']
const lacksInWords =
  /No space left on device|[Qq]uota exceeded|not enough space|Too many open files|No file descriptors/

/**
 * Whether the error is a temporary lack of disk space, quota or file descriptors. The database
 * passes on only the message text, which comes from the C library or Windows.
 */
export function isOutOfResources(error: unknown): boolean {
  const { code, cause } = error as { code?: unknown; cause?: unknown }
  if (lacks.includes(code) || lacksInWords.test(reasonOf(error))) return true
  return error instanceof QuorateError && cause instanceof Error && isOutOfResources(cause)
}

/** Whether Node could not read or write a file, for a reason that says nothing about its contents. */
export function isSystemRefusal(error: unknown): boolean {
  const { code = '' } = error as { code?: string }
  return ['EACCES', 'EPERM', 'EROFS', 'EIO'].includes(code) || isOutOfResources(error)
}

/**
 * Returns the message of the error's cause, if it has one, because libraries wrap system errors.
 */
export function reasonOf(error: unknown): string {
  const cause = error instanceof Error && error.cause instanceof Error ? error.cause : error
  return cause instanceof Error ? cause.message : String(cause)
}
