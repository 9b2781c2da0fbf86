/** What a backup holds besides its header. */
import type { SavedQueue, SavedRecord } from '@quorate/replicated-state'

export interface SavedKey {
  readonly path: string
  readonly value: Uint8Array
  readonly isContainer: boolean
  readonly ttlMs: number | undefined
  /** 0 for a node that is not a key. Missing in a backup without versions. */
  readonly version?: number
  readonly record?: SavedRecord
}

export interface Contents {
  readonly keys: readonly SavedKey[]
  /** The root and the implicit parents. If it is set, they and all keys have records. */
  readonly parents?: readonly SavedKey[]
  readonly queues?: readonly SavedQueue[]
}
