import type { Address, PeerId } from '../ids.ts'

/** What a peer must still know after a crash: a few named values, and the log. */
export type StorageRecord =
  /** Replaces the named value. */
  | { readonly type: 'value'; readonly name: string; readonly bytes: Uint8Array }
  /** Appends the entry, after removing any entries at this index and higher. */
  | { readonly type: 'entry'; readonly index: number; readonly bytes: Uint8Array }
  /** Removes the entries up to this index. A named value holds a snapshot that covers them. */
  | { readonly type: 'compact'; readonly upTo: number }
  /**
   * Keeps a complete copy of what is stored, which belongs to the cluster with this id. Then removes
   * all entries, and all values for which `outlivesCluster` is false. The next entry has index 1.
   * A crash may keep the copy without the removal, but never the removal without the copy.
   */
  | { readonly type: 'set-aside'; readonly cluster: string }

/** What was found in storage at start. */
export interface Stored {
  readonly values: ReadonlyMap<string, Uint8Array>
  /** Consecutive entries, starting at `firstIndex`. */
  readonly entries: readonly Uint8Array[]
  readonly firstIndex: number
}

/** What was last known of a voter. */
export interface VoterHint {
  readonly id: PeerId
  readonly name: string
  readonly address: Address
  /** The boot counter of the process run that supported `featureBits`. */
  readonly boot?: number
  /** The features that it supported, one bit for each. */
  readonly featureBits?: number
  /** A digest of its host name; only on a LAN. */
  readonly hostDigest?: number
}

/** Keeps hints for the next process run. They may be lost or out of date, so nothing waits for them. */
export interface HintStore {
  readonly restored: readonly VoterHint[]
  /** Replaces the hints in the background. Never throws. */
  save: (hints: readonly VoterHint[]) => void
}

/**
 * Writes strictly in order: when a write is done, so are all earlier ones, and a crash keeps a
 * prefix. The host keeps one write in flight and batches waiting records into the next one.
 */
export interface Storage {
  /** False if the data is lost when the process exits. Such storage needs no snapshots. */
  readonly isDurable: boolean
  /** @internal Whether this start has accepted a copied or restored directory. */
  readonly isAdopted?: boolean | undefined
  readonly hints?: HintStore | undefined
  /**
   * If `done` gets no error, all the records survive a crash. If it gets an error, they may or may
   * not survive, nothing more is written, and the peer has to stop.
   */
  write: (records: readonly StorageRecord[], done: (error?: Error) => void) => void
  /**
   * Makes a full disk a temporary condition instead of a failure. The write that found no space
   * waits, as do all later ones, and `report` receives the cause. `report` receives undefined when
   * there is space again and that write is in progress or done.
   */
  watch?: (report: (lack: Error | undefined) => void) => void
}

/** The name of the value that holds the peer's term and vote. */
export const voteValue = 'vote'

/** Whether a value stays when the peer sets its data aside. A peer that lost its vote could vote twice. */
export function outlivesCluster(name: string): boolean {
  return name === voteValue
}
