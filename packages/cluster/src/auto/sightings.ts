/** Remembers what this peer has heard of clusters and their voters. Membership soon forgets the dead. */
import { type Address, isClockEpoch, majority, type PeerId } from '@quorate/kernel'
import type { Member } from '@quorate/membership'
import { type Configuration, epochOf } from '@quorate/replicated-state'
import { isGone } from '../lifecycle/local-status.ts'
import { decodeTags } from '../wire/tags.ts'
import type { Finding } from './census.ts'
import type { Listing } from './listing.ts'
import { type ClusterName, isNewer, type ReplicaStatus } from './status.ts'

export class Sightings {
  /** The newest automatically started cluster. */
  latest: ClusterName | undefined
  hasSeenCluster = false
  /** Whether a member has had `bootstrap: 'auto'`. */
  hasSeenReplica = false
  /** Whether a cluster's voters had disks, and so can come back. */
  hasSeenDisks = false
  /** The longest session timeout that a replica has reported. */
  sessionTimeoutMs = 0
  readonly #voters = new Map<PeerId, { readonly address: Address; readonly isAuto: boolean }>()

  onCluster(cluster: ClusterName | undefined): void {
    if (cluster === undefined) return
    this.hasSeenCluster = true
    if (isClockEpoch(cluster.epoch) && isNewer(cluster, this.latest)) this.latest = cluster
  }

  onStatus({ cluster, latest, sessionTimeoutMs }: ReplicaStatus): void {
    this.onCluster(cluster)
    this.onCluster(latest)
    this.sessionTimeoutMs = Math.max(this.sessionTimeoutMs, sessionTimeoutMs)
  }

  onMember(member: Member, voters: readonly PeerId[]): void {
    const { clusterId, epoch, isVoter, isDurable, isAuto = false } = decodeTags(member.tags)
    if (voters.includes(member.id)) this.#voters.set(member.id, { address: member.address, isAuto })
    this.hasSeenReplica ||= isAuto
    if (clusterId === undefined) return
    this.hasSeenCluster = true
    if (isGone(member)) return
    this.hasSeenDisks ||= isVoter && isDurable
    this.onCluster({ id: clusterId, epoch })
  }

  onVoters(voters: readonly PeerId[], memberOf: (peer: PeerId) => Member | undefined): void {
    for (const peer of this.#voters.keys()) if (!voters.includes(peer)) this.#voters.delete(peer)
    for (const peer of voters) {
      const member = memberOf(peer)
      if (member !== undefined) this.onMember(member, voters)
    }
  }

  /**
   * Whether too few voters are left for a majority, given a finding for every listed address. A voter
   * is gone if its address is delisted or another identity answers there. A refusal is not enough,
   * because a firewall may refuse on behalf of a live voter.
   */
  isMajorityGone(
    self: PeerId,
    configuration: Configuration,
    findings: readonly Finding[],
    listing: Listing,
  ): boolean {
    const listed = findings.filter(({ address }) => listing.addresses.has(address))
    const present = new Set([self, ...listed.map(({ status }) => status?.id)])
    const refusing = listed.filter(({ status }) => status === undefined && listing.kind !== 'host')
    const mayBeLeft = (voter: PeerId) => {
      const known = this.#voters.get(voter)
      // A voter without the option does not give up when it is delisted.
      if (!(known?.isAuto ?? isClockEpoch(epochOf(configuration)))) return true
      return refusing.some(({ address }) => known === undefined || known.address === address)
    }
    const { voters } = configuration
    const left = voters.filter((voter) => present.has(voter) || mayBeLeft(voter))
    return left.length < majority(voters.length)
  }
}
