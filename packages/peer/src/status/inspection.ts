/** The result of `peer.inspect()`. See "Inspect" in docs/reference/events.md. */
import { lifelineCoverage } from '@quorate/cluster'
import type { Role } from '@quorate/election'
import type { Address, PeerId, Term, Timing } from '@quorate/kernel'
import type { Limits } from '@quorate/replicated-state'
import type { PeerHost } from '../contract/peer-host.ts'
import type { Member } from '../model/copies.ts'
import type { Leader } from '../model/events.ts'
import { idsOf } from '../model/quorum.ts'
import type { SessionStatus } from '../model/session.ts'
import type { PeerStatus } from './peer-status.ts'
import { storeBytesOf } from './store-usage.ts'

/** A JSON document. Undefined fields are omitted when it is serialized. */
export interface Inspection {
  /** This peer's identity. */
  readonly id: PeerId
  /** This peer's label, which need not be unique. */
  readonly name: string
  /** Where others reach this peer, `host:port`. */
  readonly address: Address
  readonly cluster: {
    readonly name: string
    /** Undefined until this peer has found a cluster. */
    readonly id: string | undefined
    /** The high part of every fencing token. It grows with each recovery. */
    readonly epoch: number
  }
  /** The latest election term that this peer knows. */
  readonly term: Term
  /** This peer's role in the election. A learner is a `follower`. */
  readonly role: Role
  /** Whether this peer leads, with a lease from a majority. */
  readonly isLeader: boolean
  /** Undefined if this peer has not heard from a leader recently. */
  readonly leader: Leader | undefined
  /** The election timeout that applies now. At a voter it can exceed the configured one, as under overload. */
  readonly electionTimeoutMs: number
  /** The voters' ids. */
  readonly voters: readonly PeerId[]
  /** The target number of voters. Undefined until this peer has joined. */
  readonly votersWanted: number | undefined
  /** The features that the cluster has enabled. */
  readonly features: readonly string[]
  /** The timing and limits that this peer runs with. */
  readonly settings: {
    readonly timing: Timing
    readonly limits: Limits
  }
  readonly quorum: {
    /** Whether writes can commit, as far as this peer knows. */
    readonly isAvailable: boolean
    /** The voters that are unreachable, cannot write, or make no progress. */
    readonly missing: readonly PeerId[]
    /** The voters whose disk is full or stalled. */
    readonly full: readonly PeerId[]
  }
  readonly log: {
    /** The last entry that this peer knows to be committed. */
    readonly commitIndex: number
    /** The last entry in this peer's copy of the keys. It should stay close to the leader's. */
    readonly appliedIndex: number
    /** The revision of that copy. */
    readonly revision: number
    /** The number of the last sequential key. */
    readonly sequence: number
  }
  readonly store: {
    /** The number of keys. */
    readonly keys: number
    /** The size that counts toward the limit. */
    readonly bytes: number
    /** The cluster's `limits.storeBytes`. */
    readonly bytesAtMost: number
  }
  /** This peer's open watches. Steady growth is a leak. */
  readonly watches: number
  /** The open sessions of the whole cluster. */
  readonly sessions: number
  /** Where this peer keeps its data: `memory` without the option `storage`. */
  readonly storage: 'memory' | 'disk' | 'disk-full'
  /** This peer's session. */
  readonly session: { readonly id: string | undefined; readonly status: SessionStatus }
  /** The members that this peer knows, including those that recently died or left. */
  readonly members: readonly Pick<Member, 'id' | 'name' | 'address' | 'status' | 'incarnation'>[]
  /** Absent if every member has `crashEvidence: 'off'`. */
  readonly lifelines?: {
    /** The voters that watch this peer's lifelines. */
    readonly watchedBy: readonly PeerId[]
    /** For each live member, whether lifelines would free its locks at once, or else why not. */
    readonly members: readonly (Pick<Member, 'id' | 'name'> & {
      readonly isCovered: boolean
      readonly reason: string | undefined
    })[]
  }
  /** Counters since the start. A counter that is still zero is omitted. */
  readonly marks: Readonly<Record<string, number>>
  /** Network counters since the start. */
  readonly network: Readonly<Record<string, number>>
}

/** The parts of a peer from which its inspection is built. */
export interface InspectionSources {
  readonly host: PeerHost
  readonly status: PeerStatus
  readonly session: Inspection['session']
  readonly clusterName: string
}

/** Builds the document that `peer.inspect()` returns. */
export function inspect(sources: InspectionSources): Inspection {
  const { host, status, session, clusterName } = sources
  const { storageLack, marks } = status
  const { membership, election, state, clusterId, watches, settings } = host.cluster
  const { isAvailable, voters, missing } = status.quorum
  const { lifelines } = host.cluster
  const coverage = lifelineCoverage(membership.members(), host.id, lifelines)
  return {
    id: host.id,
    name: host.name,
    address: host.address,
    cluster: { name: clusterName, id: clusterId, epoch: watches.cursor.epoch },
    term: election.term,
    role: election.role,
    isLeader: status.isLeader,
    leader: status.leader,
    electionTimeoutMs: status.longTimeoutMs ?? settings.timing.electionTimeoutMs,
    voters: idsOf(voters),
    votersWanted: state.configuration?.seats,
    features: [...settings.features],
    settings: { timing: { ...settings.timing }, limits: { ...settings.limits } },
    quorum: {
      isAvailable,
      missing: idsOf(missing),
      full: idsOf(voters.filter(({ isFull }) => isFull)),
    },
    log: {
      commitIndex: state.commitIndex,
      appliedIndex: state.appliedIndex,
      revision: state.tree.revision,
      sequence: state.tree.sequence,
    },
    store: {
      keys: state.tree.size,
      bytes: storeBytesOf(state),
      bytesAtMost: state.limits.storeBytes,
    },
    watches: watches.size,
    sessions: state.sessions.size,
    storage: host.isDurable ? (storageLack ? 'disk-full' : 'disk') : 'memory',
    session: { id: session.id, status: session.status },
    members: membership.members().map(({ id, name, address, status, incarnation }) => ({
      id,
      name,
      address,
      status,
      incarnation,
    })),
    ...(coverage && {
      lifelines: { watchedBy: [...(lifelines?.watchedBy ?? [])], members: coverage },
    }),
    marks: { ...marks },
    network: { ...host.counters },
  }
}
