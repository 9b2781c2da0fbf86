/**
 * Finds the application's worker threads without asking any of them. The inspector could list
 * them, but it crashes the process if one is just ending.
 */
import { subscribe } from 'node:diagnostics_channel'
import { readdirSync, readFileSync, readlinkSync } from 'node:fs'
import { Worker } from 'node:worker_threads'

/** Node's event loops without a worker: the main one, and those for delayed tasks and for tracing. */
const baseLoops = 3

/** The threads created since `watchThreads`, by id. */
const watched = new Map<number, Worker>()
/** Whether the application created a thread before `watchThreads`. Undefined while that is unknown. */
let hadEarlier: boolean | undefined

/**
 * Node numbers its threads from 1, so the next id shows whether any came before, apart from `own`. An
 * empty thread provides that id, unless the event loops can be counted.
 */
export function watchThreads(own: ReadonlySet<number>): void {
  const nextId = 1 + own.size
  if (countLoops() === undefined) hadEarlier = wasThreadCreated(nextId)
  subscribe('worker_threads', (message) => {
    const { worker } = message as { readonly worker: Worker }
    const { threadId } = worker
    hadEarlier ??= threadId !== nextId
    watched.set(threadId, worker)
    worker.once('exit', () => watched.delete(threadId))
  })
}

/** Whether a thread may be running whose id is not in `own`. */
export function mayHaveThread(own: ReadonlySet<number>): boolean {
  if ([...watched.keys()].some((id) => !own.has(id))) return true
  // A native library may have an epoll descriptor of its own, so the count is only the second choice.
  if (hadEarlier === false) return false
  const loops = countLoops()
  const ownLoops = [...own].filter((id) => (idleMsOf(id) ?? 1) > 0).length
  return loops === undefined || loops > baseLoops + ownLoops
}

/** Whether a watched thread is running code. The idle time of a waiting one grows between two reads. */
export function hasBusyThread(own: ReadonlySet<number>): boolean {
  return [...watched.keys()].some((id) => {
    const idleMs = idleMsOf(id)
    return !own.has(id) && idleMs !== -1 && idleMsOf(id) === idleMs
  })
}

/** 0 before the thread's event loop runs, and −1 once the thread is ending. */
function idleMsOf(id: number): number | undefined {
  return watched.get(id)?.performance.eventLoopUtilization().idle
}

/** On Linux, each event loop has one epoll descriptor. */
function countLoops(): number | undefined {
  if (process.platform !== 'linux') return undefined
  const descriptors = attempt(() => readdirSync('/proc/self/fd'))
  return descriptors?.filter((fd) => attempt(() => isLoop(fd))).length || undefined
}

/** QUIC's library has such descriptors too. Unlike libuv, it sets EPOLLET, the top bit, on all events. */
function isLoop(fd: string): boolean {
  if (!readlinkSync(`/proc/self/fd/${fd}`).includes('[eventpoll]')) return false
  const events = readFileSync(`/proc/self/fdinfo/${fd}`, 'utf8').match(/events: +\w+/g)
  return !events?.every((text) => / 8\w{7}$/.test(text))
}

function wasThreadCreated(nextId: number): boolean {
  if (process.permission?.has('worker') === false) return false
  const start = () => new Worker('', { eval: true, env: {}, execArgv: [] }).on('error', () => {})
  return attempt(start)?.threadId !== nextId
}

function attempt<T>(call: () => T): T | undefined {
  try {
    return call()
  } catch {
    return undefined
  }
}
