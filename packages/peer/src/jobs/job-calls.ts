/** Tracks which jobs the running code is part of, across `await` and callbacks. */
import { AsyncLocalStorage } from 'node:async_hooks'
import { scoped } from '../async/async-context.ts'
import { processWide } from '../async/process-wide.ts'
import type { JobCall } from './jobs.ts'

const storage = processWide('jobContext', () => new AsyncLocalStorage<readonly JobCall[]>())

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
  }
}
