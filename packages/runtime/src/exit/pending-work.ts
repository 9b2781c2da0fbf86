/** Finds the application's work that could go on after the process's `exit` listeners. */
import { subscribe } from 'node:diagnostics_channel'
import { isMainThread, type Worker } from 'node:worker_threads'
import { hasOtherFileRequests, trackOwnRequests } from './own-requests.ts'

export type PendingWork = 'a file request' | 'a child process' | 'a thread' | 'unknown' | 'none'

/** The parts of Node's diagnostic report that show children and threads, even after `unref()`. */
interface Report {
  readonly libuv: readonly { readonly type: string; readonly is_active: boolean }[]
  readonly workers: readonly { readonly header: { readonly threadId: number } }[]
}

/** The threads created since `watchPendingWork`. The report omits one that is still starting. */
const threads = new Set<number>()
let isWatching = false

/** Prepares `pendingWork`, for the rest of the process's life. */
export function watchPendingWork(): void {
  if (isWatching) return
  isWatching = true
  trackOwnRequests()
  subscribe('worker_threads', (message) => {
    const { worker } = message as { readonly worker: Worker }
    const { threadId } = worker
    threads.add(threadId)
    worker.once('exit', () => threads.delete(threadId))
  })
}

/** Returns the first kind of work that it finds. The threads with these ids do not count. */
export function pendingWork(ownThreads: ReadonlySet<number>): PendingWork {
  // A worker thread sees neither its parent nor its siblings.
  if (!isMainThread || !hasUsableReport()) return 'unknown'
  const isOther = (threadId: number) => !ownThreads.has(threadId)
  try {
    if (hasOtherFileRequests()) return 'a file request'
    if ([...threads].some(isOther)) return 'a thread'
    skipLookupsInReports()
    const { libuv, workers } = process.report.getReport() as Report
    if (libuv.some(({ type, is_active }) => type === 'process' && is_active))
      return 'a child process'
    return workers.some(({ header }) => isOther(header.threadId)) ? 'a thread' : 'none'
  } catch {
    return 'unknown'
  }
}

/** By default, each thread's part of a report waits for the DNS names of its sockets. */
export function skipLookupsInReports(): void {
  if (hasUsableReport()) Object.assign(process.report, { excludeNetwork: true })
}

/** Bun and Deno only imitate these interfaces, and Node skips the lookups since 22.12. */
function hasUsableReport(): boolean {
  const { bun, deno, node } = process.versions
  const [major = 0, minor = 0] = node.split('.').map(Number)
  return bun === undefined && deno === undefined && (major > 22 || minor >= 12)
}
