/**
 * A peer's disk. On a durable disk, writes take time and complete strictly in order. A crash keeps
 * every completed write and any prefix of the pending records, even half a write. On a memory disk,
 * writes complete at once and are lost with the process.
 */
import {
  outlivesCluster,
  type Storage,
  type StorageRecord,
  type Stored,
  type VoterHint,
} from '@quorate/kernel'
import type { SimulatedProcess } from './process.ts'
import type { World } from './world.ts'

export type DiskKind = 'durable' | 'memory'

export interface DiskOptions {
  readonly world: World
  readonly kind: DiskKind
  /** Draws how long the next write takes. */
  readonly latencyMs: () => number
  /** Called when records are submitted, and again when they are durable. */
  readonly observe?: (records: readonly StorageRecord[], isDurable: boolean) => void
}

/** As in the runtime, a write that takes this long is reported as hung. */
const hungMs = 5_000

interface Write {
  readonly records: readonly StorageRecord[]
  readonly done: () => void
  readonly reportSpace: (lack: Error | undefined) => void
  readonly process: SimulatedProcess
}

/** What a disk held when its peer left this cluster. */
export interface Copy extends Stored {
  readonly cluster: string
}

export class SimulatedDisk {
  /** The data that was set aside, oldest first. */
  readonly copies: Copy[] = []
  readonly #options: DiskOptions
  readonly #values = new Map<string, Uint8Array>()
  #entries: Uint8Array[] = []
  #hints: readonly VoterHint[] = []
  #firstIndex = 1
  #isEmpty = true
  #writes: Write[] = []
  #isFull = false
  /** Whether the current process was told that its writes are blocked. */
  #isBlockReported = false

  constructor(options: DiskOptions) {
    this.#options = options
  }

  /** Returns the storage port for one process run. */
  open(process: SimulatedProcess): Storage {
    const isDurable = this.#options.kind !== 'memory'
    let report = (_lack: Error | undefined) => {}
    const save = (hints: readonly VoterHint[]) => {
      if (!this.#isFull) this.#hints = hints
    }
    return {
      isDurable,
      hints: isDurable ? { restored: this.#hints, save } : undefined,
      write: (records, done) =>
        this.#write({ records, done, process, reportSpace: (lack) => report(lack) }),
      watch: (given) => {
        report = given
      },
    }
  }

  /** Whether the disk is full. Writes wait until it has space again. */
  set isFull(isFull: boolean) {
    if (isFull === this.#isFull) return
    this.#isFull = isFull
    const [first] = this.#writes
    if (!isFull && first !== undefined) this.#begin(first)
  }

  /** Returns what the next process run restores. */
  stored(): Stored | undefined {
    if (this.#isEmpty || this.#options.kind === 'memory') return undefined
    return this.#contents()
  }

  /** Fills this empty disk with what another has stored. */
  copyFrom(other: SimulatedDisk): void {
    for (const [name, value] of other.#values) this.#values.set(name, value)
    this.#entries = [...other.#entries]
    this.#firstIndex = other.#firstIndex
    this.#isEmpty = other.#isEmpty
  }

  #contents(): Stored {
    return {
      values: new Map(this.#values),
      entries: [...this.#entries],
      firstIndex: this.#firstIndex,
    }
  }

  /**
   * Simulates a crash, in which a prefix of the pending records, possibly empty, reaches the disk.
   * Returns true for a torn write: some records were kept, but not all.
   */
  crash(losesUnderWay = false): boolean {
    const records = this.#writes.flatMap((write) => write.records)
    this.#writes = []
    this.#isBlockReported = false
    if (losesUnderWay) return false
    const kept = records.slice(0, Math.floor(this.#options.world.between(0, records.length + 1)))
    if (kept.length > 0) this.#keep(kept)
    return kept.length > 0 && kept.length < records.length
  }

  /** Drops the last stored entries, as storage does with a damaged write that looks unfinished. */
  loseLastEntries(count: number): void {
    this.#entries.splice(-count)
  }

  editValue(name: string, edit: (bytes: Uint8Array) => Uint8Array): void {
    const bytes = this.#values.get(name)
    if (bytes === undefined) throw new Error(`the disk has no value ${name}`)
    this.#values.set(name, edit(bytes))
  }

  #write(write: Write): void {
    // A dead process's promises may still run, but its writes must not reach the disk.
    if (!write.process.isAlive) return
    this.#options.observe?.(write.records, false)
    if (this.#options.kind === 'memory') {
      this.#keep(write.records)
      write.done()
      return
    }
    this.#writes.push(write)
    if (this.#writes.length === 1) this.#begin(write)
  }

  #begin(write: Write): void {
    if (this.#isFull && this.#options.kind === 'durable') return this.#reportBlocked(write)
    const { world } = this.#options
    const latencyMs = this.#options.latencyMs()
    if (latencyMs > hungMs) {
      world.after(hungMs, () => {
        if (this.#writes[0] === write) this.#reportBlocked(write)
      })
    }
    world.after(latencyMs, () => {
      // A crash has already kept or dropped this write.
      if (this.#writes[0] !== write) return
      if (this.#isFull) return this.#reportBlocked(write)
      this.#writes.shift()
      if (this.#isBlockReported) {
        this.#isBlockReported = false
        write.process.arrive('disk', () => write.reportSpace(undefined))
      }
      this.#keep(write.records)
      const next = this.#writes[0]
      if (next !== undefined) this.#begin(next)
      write.process.arrive('disk', write.done)
    })
  }

  /** Tells the process, once, that the write is blocked. */
  #reportBlocked(write: Write): void {
    if (this.#isBlockReported) return
    this.#isBlockReported = true
    write.process.arrive('disk', () =>
      write.reportSpace(new Error('the disk is full or not responding')),
    )
  }

  #keep(records: readonly StorageRecord[]): void {
    this.#options.observe?.(records, true)
    this.#isEmpty = false
    if (this.#options.kind === 'memory') return
    for (const record of records) this.#keepOne(record)
  }

  #keepOne(record: StorageRecord): void {
    switch (record.type) {
      case 'value':
        this.#values.set(record.name, record.bytes)
        return
      case 'entry':
        this.#keepEntry(record.index, record.bytes)
        return
      case 'compact': {
        const gone = record.upTo + 1 - this.#firstIndex
        if (gone <= 0) return
        this.#entries = this.#entries.slice(gone)
        this.#firstIndex = record.upTo + 1
        return
      }
      case 'set-aside':
        this.copies.push({ cluster: record.cluster, ...this.#contents() })
        for (const name of this.#values.keys())
          if (!outlivesCluster(name)) this.#values.delete(name)
        this.#entries = []
        this.#firstIndex = 1
        return
    }
  }

  #keepEntry(index: number, bytes: Uint8Array): void {
    const place = index - this.#firstIndex
    if (place < 0 || place > this.#entries.length) {
      const last = this.#firstIndex + this.#entries.length - 1
      throw new Error(`entry ${index} written where ${this.#firstIndex} to ${last} are stored`)
    }
    this.#entries.length = place
    this.#entries.push(bytes)
  }
}
