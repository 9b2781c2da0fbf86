/**
 * The messages between the tour and its workers, sent over Node's IPC channel. The tour uses them
 * only to observe and command the workers. The peers themselves communicate over the network.
 */
import type { Claims } from './orders/claims.ts'
import type { View } from './orders/view.ts'
import type { Write, WriteTotals } from './orders/writer.ts'

/** An event that a worker reports without being asked. */
export type WorkerEvent =
  | { readonly type: 'started'; readonly name: string; readonly address: string }
  /** The worker has joined, caught up and created its key. */
  | { readonly type: 'ready' }
  | { readonly type: 'leader'; readonly leader: string | undefined; readonly term: number }
  | { readonly type: 'member'; readonly change: MemberChange; readonly member: string }
  /** The watch of `/workers` started or restarted with these names. */
  | { readonly type: 'workers'; readonly names: readonly string[] }
  /** The watch of `/workers` reported a change to one key. */
  | {
      readonly type: 'worker'
      readonly change: 'create' | 'update' | 'delete'
      readonly name: string
    }
  | { readonly type: 'session'; readonly change: 'open' | 'suspend' | 'resume' | 'expire' }
  /** The peer cannot take part for now. On a busy machine, it may be waiting for stalled peers. */
  | { readonly type: 'refused'; readonly text: string }
  /** The peer has stopped. */
  | { readonly type: 'problem'; readonly text: string }

export type MemberChange = 'join' | 'suspect' | 'alive' | 'dead' | 'leave' | 'update'

/** A command from the tour to a worker. */
export type Order =
  /** Write continuously, one write at a time. */
  | { readonly type: 'write' }
  /** The first acknowledged write that was submitted after an instant and answered in a later term. */
  | { readonly type: 'next-write'; readonly after: number; readonly laterThanTerm: number }
  /** Stop writing. */
  | { readonly type: 'rest' }
  /** Return the contents of the local copy, once it is up to date. */
  | { readonly type: 'view' }
  /** Answer once this peer considers exactly these members alive. The names are sorted. */
  | { readonly type: 'members'; readonly names: readonly string[] }
  /** Record in a tight loop whether this peer claims to lead. */
  | { readonly type: 'note-claims' }
  /** Return the recorded claims. */
  | { readonly type: 'claims' }
  /** Resume the process `pid` if the tour dies while that process is paused. */
  | { readonly type: 'guard'; readonly pid: number }
  /** Block the whole process until the tour writes to `wakePipe`. */
  | { readonly type: 'block' }
  /** Leave the cluster and exit. */
  | { readonly type: 'stop' }

export interface Answers {
  readonly write: undefined
  readonly 'next-write': Write
  readonly rest: WriteTotals
  readonly view: View
  readonly members: undefined
  readonly 'note-claims': undefined
  readonly claims: Claims
  readonly guard: undefined
  readonly block: undefined
  readonly stop: undefined
}

/** Tour to worker. */
export interface Asked {
  readonly number: number
  readonly order: Order
}

/** Worker to tour: `at` is the worker's own reading of the monotonic clock. */
export type WorkerMessage =
  | { readonly at: number; readonly event: WorkerEvent }
  | { readonly at: number; readonly answerTo: number; readonly answer: unknown }
  | { readonly at: number; readonly answerTo: number; readonly error: string }

/**
 * The descriptor of the pipe that a paused worker reads. Standard input would not do: Node.js makes it
 * non-blocking as soon as a module uses `process.stdin`.
 */
export const wakePipe = 4
