/** The worker threads that run peers. They do none of the application's work. */
import type { Worker } from 'node:worker_threads'
import { processWide } from '../../async/process-wide.ts'

/** Their ids, for all copies of this package in the process. */
export const ownThreads: Set<number> = processWide('ownThreads', () => new Set<number>())

export function addOwnThread(worker: Worker): void {
  const { threadId } = worker
  ownThreads.add(threadId)
  worker.once('exit', () => ownThreads.delete(threadId))
}
