/** The result of `peer.inspect()`. See "Inspect" in docs/reference/events.md. */
import type { Role } from '@quorate/election'
import type { Address, PeerId, Term, Timing } from '@quorate/kernel'
import type { Limits } from '@quorate/replicated-state'
import type { PeerHost } from '../contract/peer-host.ts'
import type { Member } from '../model/copies.ts'
import type { Leader } from '../model/events.ts'
import { idsOf } from '../model/quorum.ts'
import type { SessionStatus } from '../model/session.ts'
import { showTiming } from '../options/shown-timing.ts'
import type { PeerStatus } from './peer-status.ts'
import { storeBytesOf } from './store-usage.ts'

/** A JSON document. Undefined fields are omitted when it is serialized. */
export interface Inspection {
  readonly id: PeerId
  readonly name: string
  readonly address: Address
  readonly cluster: {
    readonly name: string
    /** Undefined until this peer has found a cluster. */
    readonly id: string | undefined
    readonly epoch: number
  }
  readonly term: Term
  readonly role: Role
  readonly isLeader: boolean
  readonly leader: Leader | undefined
  readonly voters: readonly PeerId[]
  readonly votersWanted: number | undefined
  /** The features that the cluster has enabled. */
  readonly features: readonly string[]
  /** The timing and limits that this peer runs with. */
  readonly settings: {
    /** `beatMs` and `stickinessMs` are the earlier names of `heartbeatMs` and `electionTimeoutMs`. */
    readonly timing: Timing & { readonly heartbeatMs: number; readonly electionTimeoutMs: number }
    readonly limits: Limits
  }
  readonly quorum: {
    readonly isAvailable: boolean
    /** The earlier name of `isAvailable`; it always has the same value. */
    readonly isThere: boolean
    readonly missing: readonly PeerId[]
    /** The voters whose disk is full or stalled. */
    readonly full: readonly PeerId[]
  }
  readonly log: {
    readonly commitIndex: number
    readonly appliedIndex: number
    readonly revision: number
    /** The number of the last sequential key. */
    readonly sequence: number
  }
  readonly store: {
    readonly keys: number
    readonly bytes: number
    readonly bytesAtMost: number
  }
  readonly watches: number
  /** The open sessions of the whole cluster. */
  readonly sessions: number
  readonly storage: 'memory' | 'disk' | 'disk-full'
  readonly session: { readonly id: string | undefined; readonly status: SessionStatus }
  readonly members: readonly Pick<Member, 'id' | 'name' | 'address' | 'status' | 'incarnation'>[]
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
  const { hasDiskSpace, marks } = status
  const { membership, election, state, clusterId, watches, settings } = host.cluster
  const { isAvailable, isThere, voters, missing } = status.quorum
  return {
    id: host.id,
    name: host.name,
    address: host.address,
    cluster: { name: clusterName, id: clusterId, epoch: watches.cursor.epoch },
    term: election.term,
    role: election.role,
    isLeader: status.isLeader,
    leader: status.leader,
    voters: idsOf(voters),
    votersWanted: state.configuration?.seats,
    features: [...settings.features],
    settings: { timing: showTiming(settings.timing), limits: { ...settings.limits } },
    quorum: {
      isAvailable,
      isThere,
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
    storage: host.isDurable ? (hasDiskSpace ? 'disk' : 'disk-full') : 'memory',
    session: { id: session.id, status: session.status },
    members: membership.members().map(({ id, name, address, status, incarnation }) => ({
      id,
      name,
      address,
      status,
      incarnation,
    })),
    marks: { ...marks },
    network: { ...host.counters },
  }
}
