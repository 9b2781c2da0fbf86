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

class JobStorage extends AsyncLocalStorage<readonly JobCall[]> {
  readonly #calls = new Set<JobCall>()

  constructor() {
    super()
    // With `--no-async-context-frame`, Node 24 enables a storage as soon as it is created.
    this.disable()
  }

  /** The last of `calls` is the one that begins. */
  override run<Result>(calls: readonly JobCall[], fn: () => Result): Result {
    const call = calls.at(-1)
    if (call !== undefined) this.#calls.add(call)
    return super.run(calls, fn)
  }

  end(call: JobCall): void {
    this.#calls.delete(call)
    if (this.#calls.size === 0) this.disable()
  }
}

const storage = processWide('jobCalls', () => new JobStorage())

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
    storage.end(call)
  }
}
