/** Builds this peer's report. */
import type { Instant, Ports } from '@quorate/kernel'
import type { Member } from '@quorate/membership'
import { epochOf } from '@quorate/replicated-state'
import type { AutoMember } from '../auto/auto-member.ts'
import type { VoterHints } from '../connections/voter-hints.ts'
import type { ClusterInput, ClusterOptions } from '../contract/cluster.ts'
import { missingVoters } from '../health/missing-voters.ts'
import type { Refusals } from '../history/refusals.ts'
import type { Component } from '../routing/component.ts'
import type { ClusterParts } from '../routing/parts.ts'
import { votersHaveDisks } from '../settings/settings.ts'
import {
  boundedRisks,
  maxItems,
  maxReasonLength,
  type Report,
  type ReportedList,
  type ReportedPath,
  type ReportedVoter,
} from '../wire/report.ts'
import { decodeTags } from '../wire/tags.ts'
import type { Delays } from './delays.ts'
import type { LinkProbes } from './link-probes.ts'
import { release } from './release.ts'

/** The key that the command keeps while it restores a backup. */
const restoreMarker = '/quorate/restore'

export interface ReportSources extends ClusterParts {
  readonly ports: Pick<Ports, 'clock' | 'storage' | 'lifelines'>
  readonly options: Pick<ClusterOptions, 'zone' | 'bootstrap'>
  readonly auto: AutoMember
  readonly waitReason: () => string | undefined
  readonly lan: { readonly isHeldBack: () => boolean } | undefined
  readonly refusals: Pick<Refusals, 'list'>
  readonly hints: VoterHints
  readonly delays: Delays
  readonly linkProbes: LinkProbes
}

export class OwnReport implements Component {
  readonly #sources: ReportSources
  #startedAt: Instant | undefined
  #setUp: Pick<Report, 'risks' | 'machine'> = {}

  constructor(sources: ReportSources) {
    this.#sources = sources
  }

  onInput(input: ClusterInput, now: Instant): void {
    this.#startedAt ??= now
    if (input.type !== 'set-up') return
    const { risks, machine } = input
    this.#setUp = {
      ...(risks.length > 0 && { risks: boundedRisks(risks) }),
      ...(machine && { machine }),
    }
  }

  build(now: Instant): Report {
    const { election, state, localStatus, ports, waitReason, delays } = this.#sources
    const { zone, bootstrap } = this.#sources.options
    const { configuration, tree } = state
    const { overloadTimeoutMs } = election
    const disk = localStatus.isFull ? 'disk-full' : 'disk'
    const refusals = this.#sources.refusals.list(now)
    return {
      release,
      ...(zone && { zone }),
      ...(typeof bootstrap === 'object' && { expect: bootstrap.expect }),
      clusterId: localStatus.clusterId,
      epoch: configuration === undefined ? 1 : epochOf(configuration),
      role: election.role,
      term: election.term,
      leader: election.leader,
      revision: tree.revision,
      appliedIndex: state.appliedIndex,
      last: { term: state.log.last.term, index: state.log.last.index },
      // No tool may take an excerpt for the cluster's data.
      ...(state.replica.isExcerpt && { revision: 0, appliedIndex: 0, last: { term: 0, index: 0 } }),
      voters: this.#reportedVoters(),
      targetVoters: configuration?.seats,
      hasDisks: configuration && votersHaveDisks(configuration.settings),
      storage: ports.storage.isDurable ? disk : 'memory',
      store: {
        keys: tree.size,
        bytes: state.replica.bytes,
        maxBytes: state.limits.storeBytes,
      },
      hasSession: state.session?.isAlive(now) ?? false,
      isRestoring: tree.get(restoreMarker) !== undefined,
      waitReason: waitReason()?.slice(0, maxReasonLength),
      isHeldBack: this.#sources.lan?.isHeldBack() ?? false,
      ...(refusals.length > 0 && { refusals }),
      ...(ports.lifelines?.areOptional && { areLifelinesOptional: true }),
      uptimeMs: Math.round(now - (this.#startedAt ?? now)),
      wallMs: Math.max(0, Math.round(ports.clock.wall())),
      syncsMs: delays.syncsMs,
      stallsMs: delays.stallsMs(now),
      ...(overloadTimeoutMs !== undefined && { overloadTimeoutMs }),
      paths: this.#doubtfulPaths(),
      list: this.#list(now),
      ...this.#setUp,
    }
  }

  #reportedVoters(): ReportedVoter[] {
    const missing = missingVoters(this.#sources)
    return (this.#sources.state.configuration?.voters ?? []).map((id) => {
      const { name, address } = this.#sources.membership.get(id) ?? this.#sources.hints.of(id) ?? {}
      return { id, name, address, isMissing: missing.includes(id) }
    })
  }

  /** The worst come first, because the list is cut off. */
  #doubtfulPaths(): ReportedPath[] {
    const { id: self, membership, linkProbes } = this.#sources
    const missed = (path: ReportedPath) => (path.missedDatagramProbes ?? 0) + path.missedLinkProbes
    return this.#alive()
      .filter(({ id }) => id !== self)
      .map(({ id }) => ({
        peer: id,
        missedDatagramProbes: membership.missedDatagramProbes(id),
        missedLinkProbes: linkProbes.missedBy(id),
      }))
      .filter((path) => path.missedDatagramProbes === undefined || missed(path) > 0)
      .sort((a, b) => missed(b) - missed(a))
      .slice(0, maxItems)
  }

  /** The list of a host comes from the operating system, and is not read while the cluster runs. */
  #list(now: Instant): ReportedList | undefined {
    const listing = this.#sources.auto.replica?.listing
    if (listing === undefined || listing.kind === 'host') return undefined
    const isFailing = !listing.isExact && listing.isFailing(now)
    const isOmitted = ({ address, tags }: Member) =>
      decodeTags(tags).isAuto === true && !listing.addresses.has(address)
    const omitted = isFailing ? [] : this.#alive().filter(isOmitted)
    return {
      isFailing,
      lagMs: listing.isExact ? 0 : Math.ceil(listing.cacheMs + listing.intervalMs),
      omitted: omitted.slice(0, maxItems).map(({ id }) => id),
    }
  }

  #alive(): Member[] {
    return this.#sources.membership.members().filter(({ status }) => status === 'alive')
  }
}
