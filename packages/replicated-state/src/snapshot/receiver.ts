/**
 * Receives a snapshot from the leader: assembles its chunks, reads it incrementally, and hands the
 * state to the store. A duplicate chunk is answered with the current offset.
 */
import type { PeerId } from '@quorate/kernel'
import type { CopyProgress } from '../learners/copy-progress.ts'
import type { Store } from '../log/store.ts'
import type { StateBody } from '../message.ts'
import type { Outbox } from '../outbox.ts'
import type { Follower } from '../replication/follower.ts'
import { SnapshotAssembly } from './assembly.ts'
import { Installation } from './installation.ts'

export interface SnapshotReceiverOptions {
  readonly store: Store
  readonly outbox: Outbox
  readonly follower: Follower
  /** Called after a snapshot has replaced the state. */
  readonly onInstalled: () => void
}

export class SnapshotReceiver {
  readonly #options: SnapshotReceiverOptions
  readonly #assembly = new SnapshotAssembly()
  #installation: Installation | undefined
  #isExcerpt = false

  constructor(options: SnapshotReceiverOptions) {
    this.#options = options
  }

  /** Whether a snapshot is being read, so that `work` has to be called repeatedly. */
  get isWorking(): boolean {
    return this.#installation !== undefined
  }

  get progress(): CopyProgress | undefined {
    const { commitIndex } = this.#options.store
    return this.#installation?.progress ?? this.#assembly.progressAfter(commitIndex)
  }

  onChunk(from: PeerId, body: StateBody & { type: 'snapshot-chunk' }): void {
    const { lastTerm, lastIndex, total, isExcerpt = false } = body
    const { store, outbox, follower } = this.#options
    const last = { term: lastTerm, index: lastIndex }
    if (last.index <= store.commitIndex) {
      follower.installed(from)
      follower.acknowledge(true)
      return
    }
    // An excerpt has other bytes than the whole snapshot at its position.
    if (isExcerpt !== this.#isExcerpt) this.clear()
    this.#isExcerpt = isExcerpt
    const isBeingRead = this.#installation?.isOf(last) === true
    const offset = isBeingRead ? total : this.#assembly.add(body)
    outbox.send(from, { type: 'snapshot-ack', lastTerm, lastIndex, offset })
    if (this.#installation !== undefined && isBeingRead) this.#installation.from = from
    if (offset < total || isBeingRead) return
    const { chunks } = this.#assembly
    this.#assembly.clear()
    this.#installation = new Installation(store, chunks, { last, from })
    this.work()
  }

  /** Does one event-loop iteration's share of reading. */
  work(): void {
    const installation = this.#installation
    if (installation?.work() !== true) return
    this.#installation = undefined
    const { store, outbox, follower, onInstalled } = this.#options
    const isNew = installation.last.index > store.commitIndex
    if (!installation.finish(this.#isExcerpt)) {
      outbox.mark('snapshot-malformed')
      return
    }
    if (isNew) onInstalled()
    if (installation.from === undefined) return
    follower.installed(installation.from)
    follower.acknowledge(true)
  }

  /** After a term change the snapshot is still useful, but no leader waits for it. */
  onNewTerm(): void {
    if (this.#installation !== undefined) this.#installation.from = undefined
  }

  /** Discards any partly received or partly read snapshot. */
  clear(): void {
    this.#assembly.clear()
    this.#installation = undefined
  }
}
