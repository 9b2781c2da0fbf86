/** What replicas report to each other in a census, and the order that decides which of them acts. */
import type { PeerId, Position } from '@quorate/kernel'

/** A cluster. Each bootstrap and each recovery makes a new one. */
export interface ClusterName {
  readonly id: string
  readonly epoch: number
}

export interface ReplicaStatus {
  readonly id: PeerId
  /** The cluster that its log belongs to; undefined without a log. */
  readonly cluster: ClusterName | undefined
  readonly last: Position
  /** The newest automatically started cluster that it has heard of. */
  readonly latest: ClusterName | undefined
  /** The cluster from which `cluster` was recovered, and the revision up to which all was kept. */
  readonly origin: { readonly id: string; readonly revision: number } | undefined
  readonly hasLeader: boolean
  /** Whether it may start a cluster itself. */
  readonly isCandidate: boolean
  /** Whether it is asking the others to let it start one. */
  readonly isClaiming: boolean
  /** Whether its cluster must never be replaced automatically, for example because it has disks. */
  readonly isPinned: boolean
  /** The longest session timeout under which it or its cluster may hold something. */
  readonly sessionTimeoutMs: number
}

/** The fixed rule between two clusters: the later epoch wins, because it has the higher tokens. */
export function isNewer(a: ClusterName | undefined, b: ClusterName | undefined): boolean {
  if (a === undefined || b === undefined) return a !== undefined
  return a.epoch === b.epoch ? a.id > b.id : a.epoch > b.epoch
}

/** Whether `a` has the better log: the newer cluster, then Raft's comparison, then the lower id. */
export function outranks(a: ReplicaStatus, b: ReplicaStatus): boolean {
  if (a.cluster?.id !== b.cluster?.id) return isNewer(a.cluster, b.cluster)
  if (a.last.term !== b.last.term) return a.last.term > b.last.term
  return a.last.index === b.last.index ? a.id < b.id : a.last.index > b.last.index
}

/** Reported when this peer has a session in a cluster that replaced its previous one. */
export interface ReplacedNotice {
  readonly type: 'replaced'
  readonly previous: { readonly cluster: string; readonly epoch: number; readonly revision: number }
  /** Every change up to this revision of the previous cluster was kept. 0 if its data is gone. */
  readonly keptRevision: number
}
