/** What a peer says about itself when another asks, and its encoding. */
import type { Role } from '@quorate/election'
import type { Address, PeerId, Position, Term } from '@quorate/kernel'
import type { Member } from '@quorate/membership'
import { Report as WireReport } from './generated/report.js'

/** The outcome of asking one member. */
export type PeerReport = { readonly peer: Pick<Member, 'id' | 'name' | 'address'> } & (
  | {
      readonly report: Report
      readonly roundTripMs: number
      /** How far its wall clock is ahead of this peer's, give or take half the round trip. */
      readonly clockOffsetMs: number
      /** @internal The answer to `hashIndex`. */
      readonly keys?: { index: number; hash?: number; firstIndex: number; isScanning: boolean }
    }
  | {
      readonly report: undefined
      /** `unreadable`: its answer was not a report. */
      readonly reason: 'no-answer' | 'unreadable'
    }
)

/** One peer's own view. Its texts come from the network, so escape them before showing them. */
export interface Report {
  /** The version of Quorate that the peer runs. */
  readonly release: string
  /** Its option `zone`. Absent if it has none. */
  readonly zone?: string
  /**
   * Its option `bootstrap.expect`. Absent if it has none.
   *
   * @internal
   */
  readonly expect?: number
  /** Undefined until the peer has found a cluster. */
  readonly clusterId: string | undefined
  readonly epoch: number
  /** Its role in elections. A learner and an observer are followers. */
  readonly role: Role
  readonly term: Term
  readonly leader: PeerId | undefined
  /** The revision of the last write that it has applied. */
  readonly revision: number
  readonly appliedIndex: number
  /** The end of its log, which may not be committed. Both numbers are 0 without a log. */
  readonly last: Position
  /** The voters of the latest configuration in its log. Empty without a log. */
  readonly voters: readonly ReportedVoter[]
  /** Undefined without a log. */
  readonly targetVoters: number | undefined
  /** Whether its cluster was bootstrapped on disks. Undefined without a log. */
  readonly hasDisks: boolean | undefined
  readonly storage: (typeof storages)[number]
  readonly store: { readonly keys: number; readonly bytes: number; readonly maxBytes: number }
  /** Whether its own session is valid. */
  readonly hasSession?: boolean | undefined
  /** Whether a restore or an import has begun and not finished. */
  readonly isRestoring?: boolean | undefined
  /** What `bootstrap: 'auto'` is waiting for; undefined if nothing. */
  readonly waitReason: string | undefined
  /** @internal Whether it neither votes nor leads, because its data is in doubt. */
  readonly isHeldBack?: boolean | undefined
  /** The peers whose messages it drops because a disk went back in time. Undefined if there is none. */
  readonly refusals?: readonly ReportedRefusal[] | undefined
  readonly uptimeMs: number
  /** Its wall clock, in milliseconds since 1970. */
  readonly wallMs: number
  /** How long its last few writes to disk took, oldest first. */
  readonly syncsMs: readonly number[]
  /** The longest stalls of its event loop in the last minute. Each lasted at least this long. */
  readonly stallsMs: readonly number[]
  /** The election timeout that it asks for as the leader, while overload has made that longer. */
  readonly overloadTimeoutMs?: number
  /** @internal Whether the peer uses lifelines only where they work, as by default. */
  readonly areLifelinesOptional?: true
  /** The paths to live members that are not known to work. */
  readonly paths: readonly ReportedPath[]
  /** Undefined unless it runs `bootstrap: 'auto'` with a list that can be wrong. */
  readonly list: ReportedList | undefined
  /** The risks that it tells of and has not accepted. Absent if there is none. */
  readonly risks?: readonly ReportedRisk[]
  /** @internal A hash that the peers of one machine share. Absent if it is unknown. */
  readonly machine?: string
}

/** A fact about the set-up that can lose data or give a lock two holders. See docs/reference/risks.md. */
export interface ReportedRisk {
  readonly name: string
  /** The fact and its harm. */
  readonly warning: string
  readonly remedy: string
}

export interface ReportedVoter {
  readonly id: PeerId
  /** Undefined, like `address`, if the reporting process has never seen this voter. */
  readonly name: string | undefined
  readonly address: Address | undefined
  /** Whether it is not alive, is not connected to the reporting peer, or cannot write to disk. */
  readonly isMissing: boolean
}

export interface ReportedRefusal {
  readonly peer: PeerId
  readonly name: string
  /** `other-history`: the two logs contradict. `earlier-start`: a later start of that identity was heard. */
  readonly reason: (typeof refusalReasons)[number]
}

export interface ReportedPath {
  readonly peer: PeerId
  /** How many probes in a row it answered, but not by a direct datagram. Undefined before the first. */
  readonly missedDatagramProbes: number | undefined
  /** How many probes in a row it did not answer over a direct link; see `probesLinks`. */
  readonly missedLinkProbes: number
}

export interface ReportedList {
  /** Whether the list of replicas cannot be read. */
  readonly isFailing: boolean
  /** How long a new replica may take to appear in a reading. */
  readonly lagMs: number
  /** The live replicas that the latest reading does not name. */
  readonly omitted: readonly PeerId[]
}

/** The most items in each list of a report. A cluster has at most 63 voters. */
export const maxItems = 64
export const maxReasonLength = 1_024
const maxZoneLength = 64
const maxRisks = 24
const maxNameLength = 64

/** Twice what the largest report needs, so that later releases can add fields. */
const maxReportBytes = 65_536

const roles: readonly Role[] = ['follower', 'candidate', 'leader']
const refusalReasons = ['other-history', 'earlier-start'] as const
const storages = ['memory', 'disk', 'disk-full'] as const

export function encodeReport(report: Report): Uint8Array<ArrayBuffer> {
  const { last, store, voters, syncsMs, stallsMs, paths, list, ...plain } = report
  const durations = (all: readonly number[]) => all.map((ms) => ({ ms }))
  const wire = {
    ...plain,
    ...store,
    lastTerm: last.term,
    lastIndex: last.index,
    voters,
    syncs: durations(syncsMs),
    stalls: durations(stallsMs),
    paths,
    list,
  }
  // The codec skips an undefined field, although its types ask for an absent one.
  return WireReport.encode(wire as WireReport)
}

/** Cuts off risks so that they fit into a report, and cannot flood its reader. */
export function boundedRisks(risks: readonly ReportedRisk[]): ReportedRisk[] {
  return risks.slice(0, maxRisks).map(({ name, warning, remedy }) => ({
    name: name.slice(0, maxNameLength),
    warning: warning.slice(0, maxReasonLength / 2),
    remedy: remedy.slice(0, maxReasonLength / 4),
  }))
}

/** Returns undefined for bytes that are too many, unreadable, or not a report. */
export function decodeReport(bytes: Uint8Array): Report | undefined {
  if (bytes.length > maxReportBytes) return undefined
  try {
    return reportOf(WireReport.decode(bytes))
  } catch {
    return undefined
  }
}

function reportOf(wire: WireReport): Report | undefined {
  const { release, epoch, term, revision, appliedIndex, keys, bytes, maxBytes } = wire
  const { lastTerm, lastIndex, uptimeMs, wallMs, list } = wire
  const role = roles.find((one) => one === wire.role)
  const storage = storages.find((one) => one === wire.storage)
  const durations = (all: WireReport['syncs']) => all.slice(0, maxItems).map(({ ms }) => ms)
  const [syncsMs, stallsMs] = [durations(wire.syncs), durations(wire.stalls)]
  const numbers = [epoch, term, revision, appliedIndex, keys, bytes, maxBytes, lastTerm, lastIndex]
  const times = [uptimeMs, wallMs, list?.lagMs ?? 0, ...syncsMs, ...stallsMs]
  const areWhole = [...numbers, ...times].every((one) => Number.isSafeInteger(one) && one >= 0)
  if (role === undefined || storage === undefined || !areWhole) return undefined
  const refusals = wire.refusals.slice(0, maxItems).flatMap(({ peer, name, reason: given }) => {
    const reason = refusalReasons.find((one) => one === given)
    return reason === undefined ? [] : [{ peer, name, reason }]
  })
  return {
    release,
    ...(wire.zone !== '' && { zone: wire.zone.slice(0, maxZoneLength) }),
    ...(wire.expect > 0 && { expect: wire.expect }),
    clusterId: wire.clusterId || undefined,
    epoch,
    role,
    term,
    leader: wire.leader || undefined,
    revision,
    appliedIndex,
    last: { term: lastTerm, index: lastIndex },
    voters: wire.voters.slice(0, maxItems).map(({ id, name, address, isMissing }) => ({
      id,
      name: name || undefined,
      address: address || undefined,
      isMissing,
    })),
    targetVoters: wire.targetVoters || undefined,
    hasDisks: wire.hasDisks,
    storage,
    store: { keys, bytes, maxBytes },
    hasSession: wire.hasSession,
    isRestoring: wire.isRestoring,
    waitReason: wire.waitReason.slice(0, maxReasonLength) || undefined,
    ...(wire.isHeldBack !== undefined && { isHeldBack: wire.isHeldBack }),
    ...(refusals.length > 0 && { refusals }),
    ...(wire.areLifelinesOptional && { areLifelinesOptional: true }),
    uptimeMs,
    wallMs,
    syncsMs,
    stallsMs,
    ...(wire.overloadTimeoutMs !== undefined && { overloadTimeoutMs: wire.overloadTimeoutMs }),
    paths: wire.paths.slice(0, maxItems).map((path) => ({
      peer: path.peer,
      missedDatagramProbes: path.missedDatagramProbes,
      missedLinkProbes: path.missedLinkProbes,
    })),
    list: list && { ...list, omitted: list.omitted.slice(0, maxItems) },
    ...(wire.risks.length > 0 && { risks: boundedRisks(wire.risks) }),
    ...(wire.machine !== '' && { machine: wire.machine.slice(0, maxNameLength) }),
  }
}
