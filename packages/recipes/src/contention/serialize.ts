/**
 * Serializes this process's operations on one path, so that they do not conflict with each other.
 * It does not wait for other peers.
 */
import { realTime } from '@quorate/peer'
import { peerTables } from '../peer/peer-cache.ts'
import { unlessAborted } from '../waiting/abort.ts'
import { paceAbort } from '../waiting/pace.ts'

/** For each path, a promise that resolves when the last queued operation has finished. */
const linesOf = peerTables<Promise<void>>('serialized')

export interface SerializeOptions {
  readonly path: string
  /** Aborts the wait with its reason. */
  readonly signal: AbortSignal | undefined
  /** How long the operation may block later ones. @default no limit */
  readonly turnMs?: number
}

/** Runs `run` after earlier operations on the same path of the same `state`. */
export async function runSerialized<T>(
  state: object,
  { path, signal, turnMs }: SerializeOptions,
  run: () => Promise<T>,
): Promise<T> {
  const ofState = linesOf(state)
  const before = ofState.get(path) ?? Promise.resolve()
  const { promise: done, resolve: finish } = Promise.withResolvers<void>()
  // An aborted operation is skipped only after the earlier ones have finished.
  const through = before.then(async () => {
    const timer = turnMs === undefined ? undefined : realTime.setTimeout(finish, turnMs).unref()
    await done
    realTime.clearTimeout(timer)
    if (ofState.get(path) === through) ofState.delete(path)
  })
  ofState.set(path, through)
  try {
    await unlessAborted(before, signal)
    return await run()
  } catch (error) {
    if (signal?.aborted) await paceAbort(signal)
    throw error
  } finally {
    finish()
  }
}
