/**
 * Tracks which jobs the running code is part of, across `await` and callbacks.
 *
 * On Node 22, an enabled `AsyncLocalStorage` turns on async hooks, which slow down every promise in
 * the process. The storage is therefore disabled whenever no job runs. A small cost stays, because V8
 * stops inlining the promises of async functions once it has seen a hook.
 *
 * The hooks cannot wait for a drain to begin: a callback that a job has set up before must count as
 * part of that job. Async stack traces are no substitute, because they end at timers and listeners.
 */
import { AsyncLocalStorage } from 'node:async_hooks'
import { scoped } from '../async/async-context.ts'
import { processWide } from '../async/process-wide.ts'
import type { JobCall } from './jobs.ts'

/** A copy of release 0.3.0 may share it, and calls only `run` and `getStore`. */
class JobStorage extends AsyncLocalStorage<readonly JobCall[]> {
  readonly #calls = new Set<JobCall>()

  constructor() {
    super()
    // With `--no-async-context-frame`, Node 24 enables a storage as soon as it is created.
    this.disable()
  }

  /** The last of `calls` is the one that begins. */
  override run<Result>(calls: readonly JobCall[], fn: () => Result): Result {
    this.#forgetEnded()
    const call = calls.at(-1)
    if (call !== undefined) this.#calls.add(call)
    return super.run(calls, fn)
  }

  end(call: JobCall): void {
    this.#calls.delete(call)
    this.#forgetEnded()
    if (this.#calls.size === 0) this.disable()
  }

  /** A copy of 0.3.0 does not call `end`. Stops at a running call, to take constant time on average. */
  #forgetEnded(): void {
    for (const call of this.#calls) {
      if (call.isRunning) return
      this.#calls.delete(call)
    }
  }
}

/** If a copy of 0.3.0 was loaded first, this is a plain storage, which stays enabled. */
const storage: AsyncLocalStorage<readonly JobCall[]> & Partial<Pick<JobStorage, 'end'>> =
  processWide('jobCalls', () => new JobStorage())

export function enclosingCalls(): readonly JobCall[] {
  // A timer that a job left behind keeps the store after the job has ended.
  return storage.getStore()?.filter(({ isRunning }) => isRunning) ?? []
}

export async function callJob<Result>(
  fn: () => Result,
  holds: readonly string[] = [],
): Promise<Awaited<Result>> {
  const call = { holds, isRunning: true }
  try {
    return await scoped(() => storage.run([...enclosingCalls(), call], fn))
  } finally {
    call.isRunning = false
    storage.end?.(call)
  }
}
