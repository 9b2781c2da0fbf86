/**
 * Keeps the replacements of an in-memory cluster's voters from bootstrapping too early. Their new
 * cluster could grant what the remaining members of the old one still hold. Those members announce
 * when they hold nothing (`lossDetector`).
 *
 * - A peer that has seen members of a cluster, but sees none of its voters, does not bootstrap
 *   while one of those members may hold something. This lasts at most the longer of the two
 *   clusters' safety periods, because no voter is left to extend a session. A member that has gone
 *   silent may only be cut off, and may consider its grants valid until then.
 * - Candidates that see each other first search for remaining members. They may find each other
 *   before those members find them, and crash evidence may be late or never come. They also may not
 *   have contacted an existing cluster yet: only a few addresses of a list are tried at a time, and
 *   a name must be resolved first.
 */
import { type Instant, type PeerId, safetyPeriodOf } from '@quorate/kernel'
import type { Member } from '@quorate/membership'
import type { ClusterInput } from '../contract/cluster.ts'
import { isGone } from '../members/is-gone.ts'
import type { ClusterParts } from '../routing/parts.ts'
import { decodeTags } from '../wire/tags.ts'
import type { Guard } from './guard.ts'

/**
 * How many probe intervals the search lasts. Each peer probes another once per interval, so the
 * remaining members probe the old voters' addresses, where the new peers now listen, and become
 * known to them a round trip later. The second interval allows for distant or busy members.
 */
const searchIntervals = 2

/**
 * How many safety periods to wait for name resolution. A system whose first name server is silent
 * tries the next after 5 s. After that, `ListGuard` decides.
 */
const lookUpPeriods = 2

export interface RebootstrapGuardOptions
  extends Pick<ClusterParts, 'id' | 'timing' | 'localStatus' | 'membership' | 'connections'> {
  /** Whether a search can find anything. It cannot if no other peer can know this one's address. */
  readonly searchesFirst: () => boolean
}

export class RebootstrapGuard implements Guard {
  /** When to check the members again. */
  deadline: Instant | undefined
  readonly #options: RebootstrapGuardOptions
  /** For each cluster without a live voter, since when and for how long its members may hold something. */
  readonly #waits = new Map<string, { readonly since: Instant; readonly waitMs: number }>()
  /** The current search. Addresses contacted after `latest` are not waited for. */
  #search: { until: Instant; latest: Instant } | undefined
  /** Until when to wait for a discovery name to resolve. */
  #lookUpUntil: Instant = Number.NEGATIVE_INFINITY

  constructor(options: RebootstrapGuardOptions) {
    this.#options = options
  }

  onInput(input: ClusterInput, now: Instant): boolean {
    if (input.type === 'looking-up') this.lookUp(input.isOver, now)
    return input.type === 'looking-up'
  }

  choose(waiting: readonly PeerId[], members: readonly Member[], now: Instant): readonly PeerId[] {
    return this.mayHold(members, now) ? [] : waiting
  }

  /**
   * Records the start or end of a name lookup. The name may lead to a cluster, which can be
   * contacted only afterwards.
   */
  lookUp(isOver: boolean, now: Instant): void {
    const waitsForMs = lookUpPeriods * safetyPeriodOf(this.#options.timing)
    this.#lookUpUntil = isOver ? now : now + waitsForMs
  }

  /**
   * Whether, as far as can be known, a member of a cluster without live voters may still hold
   * something.
   */
  mayHold(members: readonly Member[], now: Instant): boolean {
    const held = this.#heldClusters(members)
    for (const known of this.#waits.keys()) if (!held.has(known)) this.#waits.delete(known)
    let until = this.#searchesUntil(members, now)
    for (const clusterId of held) {
      const { since = now, waitMs: knownMs = 0 } = this.#waits.get(clusterId) ?? {}
      // The first member that this peer meets may have no log, and so announce no timeout.
      const waitMs = Math.max(knownMs, this.#waitMs(clusterId, members))
      this.#waits.set(clusterId, { since, waitMs })
      until = Math.max(until, since + waitMs)
    }
    this.deadline = now < until ? until : undefined
    return this.deadline !== undefined
  }

  /** The cluster may have a session timeout above the period in this peer's options. */
  #waitMs(clusterId: string, members: readonly Member[]): number {
    const timeouts = members
      .map(({ tags }) => decodeTags(tags))
      .map((tags) => (tags.clusterId === clusterId ? (tags.maxTimeoutMs ?? 0) : 0))
    return Math.max(safetyPeriodOf(this.#options.timing), ...timeouts)
  }

  #searchesUntil(members: readonly Member[], now: Instant): Instant {
    const { timing, searchesFirst, localStatus, membership } = this.#options
    const { heartbeatMs, probeIntervalMs } = timing
    if (!searchesFirst() || !localStatus.hasBootstrapPeers(members)) {
      this.#search = undefined
      return now
    }
    if (now < this.#lookUpUntil) return this.#lookUpUntil
    this.#search ??= {
      until: now + searchIntervals * probeIntervalMs,
      latest: now + safetyPeriodOf(timing),
    }
    const { until, latest } = this.#search
    if (now < until) return until
    const isStillAsking = now < latest && membership.isAsking(now)
    this.#search = isStillAsking
      ? { until: Math.min(now + heartbeatMs, latest), latest }
      : { until, latest: until }
    return this.#search.until
  }

  /**
   * The clusters without a live voter that have a member which has neither announced that it holds
   * nothing nor certainly crashed.
   */
  #heldClusters(members: readonly Member[]): ReadonlySet<string> {
    const { id: self, connections } = this.#options
    const withVoter = new Set<string | undefined>([undefined])
    const held = new Set<string>()
    for (const member of members) {
      const { clusterId, isVoter, isRetiring, isLost } = decodeTags(member.tags)
      if (isVoter && !isGone(member)) withVoter.add(clusterId)
      // A leaving member releases everything before it announces that it leaves.
      const isFree =
        member.status === 'left' || isRetiring || isLost || connections.hasCrashed(member.id)
      if (clusterId !== undefined && !isFree && member.id !== self) held.add(clusterId)
    }
    return new Set([...held].filter((clusterId) => !withVoter.has(clusterId)))
  }

  /**
   * The peers without disk storage that have certainly crashed, and so have lost their promises.
   */
  ended(members: readonly Member[]): PeerId[] {
    const { connections } = this.#options
    const isOver = ({ id, tags }: Member) =>
      connections.hasCrashed(id) && !decodeTags(tags).isDurable
    return members.filter(isOver).map(({ id }) => id)
  }
}
