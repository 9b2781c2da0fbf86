/** Finds the application's work that could go on after the kernel has closed the process's links. */
import { closeSync, openSync } from 'node:fs'
import { devNull } from 'node:os'
import { isMainThread } from 'node:worker_threads'
import { hasChildInProc } from './children.ts'
import { mayHaveThread, watchThreads } from './threads.ts'

/** Only a child outlives the process. With `unknown`, one may be running. */
export type PendingWork = 'a child process' | 'no child process' | 'unknown'

/** The parts of Node's diagnostic report that show the children of each thread, even after `unref()`. */
interface Report {
  readonly libuv: readonly { readonly type: string; readonly is_active: boolean }[]
  readonly workers: readonly Report[]
}

let isWatching = false

/** File descriptors that are freed for the search, because the uncaught error may be an EMFILE. */
const spares: number[] = []
/** The search needs one at a time, and the application's queued requests may take some. */
const spareCount = 4

/** Prepares `pendingWork`, for the rest of the process's life. `own` has the ids of the peers' threads. */
export function watchPendingWork(own: ReadonlySet<number> = new Set()): void {
  if (isWatching) return
  isWatching = true
  if (!isMainThread || !hasUsableReport()) return
  watchThreads(own)
  try {
    while (spares.length < spareCount) spares.push(openSync(devNull, 'r'))
  } catch {
    // The search still works if a descriptor is free then.
  }
}

/** Searches for a child process of any thread. Only the threads with these ids may be asked. */
export function pendingWork(ownThreads: ReadonlySet<number>): PendingWork {
  // A worker thread sees neither its parent nor its siblings.
  if (!isMainThread || !hasUsableReport()) return 'unknown'
  try {
    for (const spare of spares.splice(0)) closeSync(spare)
    skipLookupsInReports()
    // A report waits for every thread. One in a native call would hold up the exit until the session
    // has expired, and then run its next statement, which an exit without the report prevents.
    const isFound = mayHaveThread(ownThreads)
      ? hasChildInProc()
      : hasChild(process.report.getReport() as Report)
    return isFound ? 'a child process' : 'no child process'
  } catch {
    return 'unknown'
  }
}

/** Whether this work certainly ends before the kernel sends a FIN on the main thread's sockets. */
export function endsBeforeLinks(work: PendingWork): boolean {
  if (work !== 'no child process') return false
  // The kernel can finish a write of io_uring later.
  if (Number(process.env.UV_USE_IO_URING)) return false
  // Windows resets the sockets of a process that has ended.
  return process.platform !== 'win32'
}

function hasChild({ libuv, workers }: Report): boolean {
  return (
    libuv.some(({ type, is_active }) => type === 'process' && is_active) || workers.some(hasChild)
  )
}

/** By default, each thread's part of a report waits for the DNS names of its sockets. */
export function skipLookupsInReports(): void {
  if (hasUsableReport()) Object.assign(process.report, { excludeNetwork: true })
}

/**
 * Bun and Deno only imitate these interfaces. Electron starts its utility processes and renderers
 * outside libuv. No probe shows what a report omits, so this goes by name.
 */
function hasUsableReport(): boolean {
  const { bun, deno, electron } = process.versions
  return (bun ?? deno ?? electron) === undefined
}
