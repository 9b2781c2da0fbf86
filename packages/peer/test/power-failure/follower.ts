/** Sends a fixed series of messages to a real follower, and collects the writes that it asks for. */
import assert from 'node:assert/strict'
import { lanTiming, type StorageRecord, type Stored, voteValue } from '@quorate/kernel'
import {
  type Entry,
  encodeEntry,
  type Position,
  ReplicatedState,
  type StateInput,
} from '@quorate/replicated-state'

export type Phase =
  'append' | 'truncation' | 'compaction' | 'installation' | 'large values' | 'reclaiming'

export interface Write {
  readonly phase: Phase
  readonly records: readonly StorageRecord[]
  /** What the storage holds after this write. */
  readonly stored: Stored
  /** Where the follower's log ends after this write. */
  readonly last: Position
}

export const nothingStored: Stored = { values: new Map(), entries: [], firstIndex: 1 }

const cluster = 'f'.repeat(32)
const leader = 'leader'
const chunkBytes = 64 * 1_024
/** A compaction follows 400 entries, and small parts spread a snapshot over several writes. */
const compaction = { keptEntries: 200, keptBytes: 2 ** 30, keysPerTurn: 4, partBytes: 8_192 }

export function startFollower(restored?: Stored): ReplicatedState {
  const boot = { counter: 1, nonce: 'n' }
  return new ReplicatedState({ id: 'follower', boot, timing: lanTiming, compaction, restored })
}

export function followerWrites(): readonly Write[] {
  const follower = new Follower()
  // The journal fills up and starts again. Then small writes alternate with large ones.
  for (let i = 0; i < 270; i++) follower.append([[20, 700, 3_500][i % 3] as number])
  for (const size of [40_000, 20, 3_000, 5_000, 20]) follower.append([size])

  follower.phase = 'truncation'
  // Entries are replaced in the journal, in the database, and in the middle of a record.
  for (const tail of [
    [[700], [700], [700]],
    [[9_000], [9_000], [20]],
    [[700, 700, 700, 700], [20]],
  ]) {
    for (const sizes of tail) follower.append(sizes, { commits: false })
    follower.follow()
    follower.append([3_000], { replaces: 2 })
  }

  follower.phase = 'compaction'
  for (let i = 0; i < 4; i++) follower.append(Array(40).fill(1_500))

  follower.phase = 'installation'
  // The first snapshot ends within entries that it replaces, and the second beyond the log.
  for (const lead of [-3, 30]) {
    for (let i = 0; i < 6; i++) follower.append([700], { commits: false })
    follower.follow()
    follower.install(follower.state.log.last.index + lead)
    follower.append([700])
  }

  follower.phase = 'large values'
  // LevelDB starts a new log after 4 MiB, and makes a table of the old one in the background.
  for (let i = 0; i < 18; i++) follower.append([i % 2 === 0 ? 500_000 : 700])

  follower.phase = 'reclaiming'
  // A snapshot makes over 8 MiB obsolete. LevelDB's files are compacted while appends continue.
  for (let i = 0; i < 10; i++) follower.append([500_000])
  follower.follow()
  follower.install(follower.state.log.last.index + 1, 20)
  for (let i = 0; i < 40; i++) follower.append([i % 4 === 0 ? 5_000 : 700])
  return follower.writes
}

class Follower {
  readonly state = startFollower()
  readonly writes: Write[] = []
  phase: Phase = 'append'
  #term = 0
  #now = 0

  constructor() {
    const voters = ['follower', leader, 'other']
    const configuration = { foundingId: cluster, voters, seats: 3, settings: Uint8Array.of(1) }
    this.#step({ type: 'found', configuration })
    this.#step({ type: 'link', peer: leader, isOpen: true })
    this.follow()
    const session = { peer: 'client', boot: { counter: 1, nonce: 'n' }, number: 1 }
    this.#send(1, [{ type: 'open-session', term: this.#term, session }], 2)
  }

  /** Starts the next term, whose vote the election stores. */
  follow(term = this.#term + 1): void {
    this.#term = term
    this.#store([{ type: 'value', name: voteValue, bytes: Uint8Array.of(term) }])
    this.#step({ type: 'role', role: 'follower', term })
    this.#step({ type: 'leader', leader, term })
  }

  /** Sends one message, with an entry for each of these sizes of a value. */
  append(sizes: readonly number[], { commits = true, replaces = 0 } = {}): void {
    const previous = this.state.log.last.index - replaces
    const entries = sizes.map((size, i): Entry => {
      // The configuration and the session's opening come before the first operation.
      const sequence = previous + i - 1
      const value = new Uint8Array(Buffer.alloc(size, `${this.#term}.${sequence} `))
      const operation = { type: 'set', path: `/key-${sequence % 24}`, value } as const
      const numbers = { term: this.#term, session: 2, sequence, acknowledged: sequence - 1 }
      return { type: 'operation', ...numbers, operation }
    })
    this.#send(previous, entries, commits ? previous + sizes.length : 0)
    assert.deepEqual(this.state.log.last, { index: previous + sizes.length, term: this.#term })
  }

  /** Sends the snapshot of a log that ends at this index in the current term. */
  install(lastIndex: number, valueBytes = 6_000): void {
    const source = new Follower()
    source.follow(this.#term)
    source.append(Array(lastIndex - 2).fill(valueBytes))
    const bytes = source.state.digest()
    const term = this.#term
    const snapshot = { term, cluster, lastTerm: term, lastIndex, total: bytes.length }
    for (let offset = 0; offset < bytes.length; offset += chunkBytes) {
      const chunk = bytes.subarray(offset, offset + chunkBytes)
      const message = { type: 'snapshot-chunk', ...snapshot, offset, chunk } as const
      this.#step({ type: 'message', from: leader, message })
    }
    assert.deepEqual(this.state.log.last, { index: lastIndex, term })
  }

  #send(previousIndex: number, list: readonly Entry[], commit: number): void {
    const entries = list.map((entry) => ({ entry, bytes: encodeEntry(entry) }))
    const previousTerm = this.state.log.term(previousIndex) ?? 0
    const body = { previousIndex, previousTerm, entries, commit, probe: true }
    const message = { type: 'append', term: this.#term, cluster, ...body } as const
    this.#step({ type: 'message', from: leader, message })
  }

  /** Also completes the writes and the incremental work that follow from the input. */
  #step(input: StateInput): void {
    const tokens: number[] = []
    for (const effect of this.state.step(input, this.#now)) {
      if (effect.type !== 'persist') continue
      this.#store(effect.records)
      tokens.push(effect.token)
    }
    for (const token of tokens) this.#step({ type: 'persisted', token })
    const deadline = this.state.deadline()
    if (deadline === undefined || deadline > this.#now + 1) return
    this.#now = Math.max(this.#now, deadline)
    this.#step({ type: 'tick' })
  }

  #store(records: readonly StorageRecord[]): void {
    const stored = records.reduce(storedAfter, this.writes.at(-1)?.stored ?? nothingStored)
    this.writes.push({ phase: this.phase, records, stored, last: this.state.log.last })
  }
}

/** The meaning of a record, as the storage port defines it. */
function storedAfter(stored: Stored, record: StorageRecord): Stored {
  assert.ok(record.type !== 'set-aside')
  const { values, entries, firstIndex } = stored
  if (record.type === 'value') {
    return { ...stored, values: new Map(values).set(record.name, record.bytes) }
  }
  if (record.type === 'entry') {
    return { ...stored, entries: [...entries.slice(0, record.index - firstIndex), record.bytes] }
  }
  const first = Math.max(firstIndex, record.upTo + 1)
  return { values, entries: entries.slice(first - firstIndex), firstIndex: first }
}
