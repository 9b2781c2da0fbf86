/** Finds the application's worker threads without waiting for any of them. */
import { subscribe } from 'node:diagnostics_channel'
import type { Worker } from 'node:worker_threads'

/** The threads created since `watchThreads`, by id. The inspector omits one that is still starting. */
const watched = new Map<number, Worker>()

export function watchThreads(): void {
  subscribe('worker_threads', (message) => {
    const { worker } = message as { readonly worker: Worker }
    const { threadId } = worker
    watched.set(threadId, worker)
    worker.once('exit', () => watched.delete(threadId))
  })
}

/** Whether a thread may be running whose id is not in `own`. */
export function mayHaveThread(own: ReadonlySet<number>): boolean {
  const isOther = (threadId: number) => !own.has(threadId)
  try {
    return [...watched.keys()].some(isOther) || inspectedThreads().some(isOther)
  } catch {
    // Node was built without the inspector, or its permission model denies it.
    return process.permission?.has('worker') !== false
  }
}

/** Whether a watched thread is running code. The idle time of a waiting one grows between two reads. */
export function hasBusyThread(own: ReadonlySet<number>): boolean {
  return [...watched].some(([threadId, { performance }]) => {
    const { idle } = performance.eventLoopUtilization()
    return !own.has(threadId) && idle >= 0 && performance.eventLoopUtilization().idle === idle
  })
}

/** Includes earlier threads, such as a loader's. An id is NaN if the thread's title does not show it. */
function inspectedThreads(): number[] {
  const ids: number[] = []
  const session = new (process.getBuiltinModule('node:inspector').Session)()
  session.on('NodeWorker.attachedToWorker', ({ params }) => {
    ids.push(Number(/^\[worker (\d+)\]/.exec(params.workerInfo.title)?.[1]))
  })
  session.connect()
  session.post('NodeWorker.enable', { waitForDebuggerOnStart: false })
  session.disconnect()
  return ids
}
