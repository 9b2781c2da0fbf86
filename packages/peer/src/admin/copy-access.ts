/**
 * Lets the command and the dashboard read a peer's own copy, and fetch a copy of another member's.
 * `Peer` has no public method for this, because applications must not act on such a copy.
 */
import { performance } from 'node:perf_hooks'
import { type CopyRange, limitsOf } from '@quorate/cluster'
import type { PeerId } from '@quorate/kernel'
import { keysPerTurn, SnapshotReader, type StateCopy } from '@quorate/replicated-state'
import { realTime } from '../async/real-time.ts'
import type { ClusterView } from '../contract/view.ts'
import type { AdminRequests } from './admin-requests.ts'

export type CopyScope = NonNullable<CopyRange['scope']>

export interface CopyAccess {
  readonly own: () => ClusterView['state']
  /**
   * Fetches a member's applied state, or a part of it. Resolves with undefined if the member has none,
   * refuses or is silent for 5 s. This peer's own copy does not change.
   * `onProgress` gets the number of bytes that have arrived.
   */
  readonly copyOf: (
    member: PeerId,
    signal?: AbortSignal,
    onProgress?: (bytes: number) => void,
    what?: Pick<CopyRange, 'scope' | 'isLinearizable'>,
  ) => Promise<StateCopy | undefined>
}

const decodingSliceMs = 4

export function accessTo(cluster: ClusterView, admin: AdminRequests): CopyAccess {
  let copies = 0
  return {
    own: () => cluster.state,
    async copyOf(peer, signal, onProgress, what) {
      const pieces = await fetchSnapshot(
        admin,
        { ...what, peer, copy: ++copies },
        signal,
        onProgress,
      )
      return pieces && (await decode(pieces, signal))
    },
  }
}

async function fetchSnapshot(
  admin: AdminRequests,
  source: Omit<CopyRange, 'offset'>,
  signal: AbortSignal | undefined,
  onProgress: ((bytes: number) => void) | undefined,
): Promise<Uint8Array[] | undefined> {
  const pieces: Uint8Array[] = []
  let index: number | undefined
  for (let offset = 0; ;) {
    const chunk = await admin.askCopy({ ...source, offset }, signal)
    index ??= chunk?.index
    // A late repetition of the first request can make the member start a second snapshot.
    if (chunk === undefined || chunk.index !== index) return undefined
    pieces.push(chunk.bytes)
    offset += chunk.bytes.length
    onProgress?.(offset)
    if (chunk.isLast) return pieces
  }
}

async function decode(
  pieces: readonly Uint8Array[],
  signal: AbortSignal | undefined,
): Promise<StateCopy | undefined> {
  const reader = new SnapshotReader(pieces, keysPerTurn, limitsOf)
  while (!reader.isDone) {
    await new Promise<void>((resolve) => realTime.setTimeout(resolve, 0))
    signal?.throwIfAborted()
    const until = performance.now() + decodingSliceMs
    while (!reader.isDone && performance.now() < until) reader.work()
  }
  return reader.result
}
