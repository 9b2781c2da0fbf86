import type { Instant, PeerId } from '@quorate/kernel'
import type { Member } from '@quorate/membership'
import type { ClusterInput } from '../contract/cluster.ts'

/** A rule that keeps a peer with `expect` from starting a second cluster. */
export interface Guard {
  readonly deadline?: Instant | undefined
  /** Returns true if the choice may have changed. */
  onInput?(input: ClusterInput, now: Instant): boolean
  /** Which of the waiting peers may bootstrap now. None is waiting while this peer joins a cluster. */
  choose(waiting: readonly PeerId[], members: readonly Member[], now: Instant): readonly PeerId[]
}

/** Of several waiting peers with `expect: 1`, only the one with the lowest id bootstraps. */
export function lowestOnly(id: PeerId): Guard {
  return { choose: (waiting) => (waiting.every((other) => other >= id) ? [id] : []) }
}
