/** Explains to an operator what keeps a replica with `bootstrap: 'auto'` from taking part. */
import type { Address, Instant } from '@quorate/kernel'
import type { Listing } from './listing.ts'
import type { ClusterName } from './status.ts'

const maxNamed = 5

export interface WaitView {
  readonly address: Address
  readonly listing: Listing | undefined
  readonly now: Instant
  /** The cluster that has replaced this peer's. */
  readonly newer: ClusterName | undefined
  readonly isPinned: boolean
  readonly hasLog: boolean
  /** Whether the list has been unchanged for long enough. */
  readonly isSettled: boolean
  readonly isRecovering: boolean
  readonly silent: readonly Address[]
}

/** Undefined if neither the list nor the census is the cause. */
export function waitReason(view: WaitView): string | undefined {
  const { address, listing, now, newer, silent } = view
  if (newer !== undefined && view.isPinned) {
    return `a newer cluster of this name has started (${newer.id}), so this peer holds nothing; to keep this peer's data, stop the replicas of the newer cluster and restart this peer, or else restart it with an empty directory`
  }
  if (listing !== undefined && now >= listing.confirmedUntil) {
    if (listing.addresses.has(address) || listing.readAt === Number.NEGATIVE_INFINITY) {
      return 'the list of replicas cannot be read, so this replica holds nothing; check the source in `discovery`'
    }
    return `this replica's address ${address} is not in the list of replicas (${named([...listing.addresses])}), so it holds nothing; the list must name every running replica, ready or not (in Kubernetes, set publishNotReadyAddresses)`
  }
  if (silent.length > 0) {
    return `these addresses neither answer nor refuse a connection, so a cluster may be running there: ${named(silent)}; resume those replicas, check that UDP and TCP reach them, or remove them from the list`
  }
  if (view.isRecovering && (view.isSettled || view.hasLog))
    return 'a new cluster will start when all earlier sessions have ended'
  if (view.hasLog) return undefined
  return 'this replica has not joined a cluster yet; it starts one only when the list of replicas has stopped changing and no other replica has one; with storage, a majority of the listed replicas must be running, and a cluster that it has seen on disks must come back'
}

function named(addresses: readonly Address[]): string {
  const more = addresses.length - maxNamed
  const first = addresses.toSorted().slice(0, maxNamed).join(', ') || 'empty'
  return more > 0 ? `${first}, and ${more} more` : first
}
