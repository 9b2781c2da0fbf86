/**
 * Handles the peers that are left when an in-memory cluster loses its voters. Those voters never
 * come back. Their replacements bootstrap a new cluster, which could grant what members of the old
 * one still hold. Both sides act to prevent two holders:
 *
 * - A member with evidence that a majority of its voters crashed ends its session immediately.
 *   Every member announces when it no longer holds anything.
 * - A peer that has seen members of a cluster, but sees none of its voters, does not bootstrap
 *   while one of those members may hold something. This lasts at most a session timeout, because no
 *   voter is left to extend a session. A member that has gone silent may only be cut off, and may
 *   consider its grants valid until then.
 * - Candidates that see each other first search for remaining members. They may find each other
 *   before those members find them, and crash evidence may be late or never come. They also may not
 *   have contacted an existing cluster yet: only a few addresses of a list are tried at a time, and
 *   a name must be resolved first.
 */
import { type Instant, majority, type PeerId, type Timing } from '@quorate/kernel'
import type { Member, Membership } from '@quorate/membership'
import type { Configuration } from '@quorate/replicated-state'
import type { MachineInput } from '../contract.ts'
import { areOfDisks } from '../settings.ts'
import { decodeTags } from '../wire/tags.ts'
import { isGone, type LocalStatus } from './local-status.ts'

/**
 * How many probe intervals the search lasts. Each peer probes another once per interval, so the
 * remaining members probe the old voters' addresses, where the new peers now listen, and become
 * known to them a round trip later. The second interval allows for distant or busy members.
 */
const probesLookedFor = 2

/**
 * How many session timeouts to wait for name resolution. A system whose first name server is silent
 * tries the next after 5 s. If names never resolve, candidates that see each other still bootstrap.
 */
const lookUpTimeouts = 2

export interface RebootstrapGuardOptions {
  readonly id: PeerId
  readonly timing: Pick<Timing, 'beatMs' | 'probeIntervalMs' | 'sessionTimeoutMs'>
  readonly looksAround: boolean
  readonly election: { readonly leader: PeerId | undefined }
  readonly state: {
    readonly configuration: Pick<Configuration, 'voters' | 'settings'> | undefined
    readonly session: unknown
  }
  readonly standing: Pick<
    LocalStatus,
    'clusterId' | 'isLost' | 'tagsIfChanged' | 'hasBootstrapPeers'
  >
  readonly membership: Pick<Membership, 'members' | 'isAsking'>
  /** Whether this peer has evidence that `peer` crashed. */
  readonly hasCrashed: (peer: PeerId) => boolean
}

export class RebootstrapGuard {
  readonly #options: RebootstrapGuardOptions
  /** For each cluster without a live voter, until when its members may hold something. */
  readonly #until = new Map<string, Instant>()
  #deadline: Instant | undefined
  /** The current search. Addresses contacted after `latest` are not waited for. */
  #look: { until: Instant; latest: Instant } | undefined
  /** Until when to wait for a discovery name to resolve. */
  #lookUpUntil: Instant = Number.NEGATIVE_INFINITY

  constructor(options: RebootstrapGuardOptions) {
    this.#options = options
  }

  /** When to check the members again. */
  get deadline(): Instant | undefined {
    return this.#deadline
  }

  /**
   * Records the start or end of a name lookup. The name may lead to a cluster, which can be
   * contacted only afterwards.
   */
  lookUp(isOver: boolean, now: Instant): void {
    const waitsForMs = lookUpTimeouts * this.#options.timing.sessionTimeoutMs
    this.#lookUpUntil = isOver ? now : now + waitsForMs
  }

  /**
   * Whether, as far as can be known, a member of a cluster without live voters may still hold
   * something.
   */
  mayHold(members: readonly Member[], now: Instant): boolean {
    const held = this.#heldClusters(members)
    for (const known of this.#until.keys()) if (!held.has(known)) this.#until.delete(known)
    for (const clusterId of held) {
      if (this.#until.has(clusterId)) continue
      this.#until.set(clusterId, now + this.#sessionTimeoutMs(clusterId, members))
    }
    const until = Math.max(this.#looksUntil(members, now), ...this.#until.values())
    this.#deadline = now < until ? until : undefined
    return this.#deadline !== undefined
  }

  /** A reconfigured cluster may have a longer session timeout than this peer's options. */
  #sessionTimeoutMs(clusterId: string, members: readonly Member[]): number {
    const timeouts = members
      .map(({ tags }) => decodeTags(tags))
      .map((tags) => (tags.clusterId === clusterId ? (tags.reconfiguredTimeoutMs ?? 0) : 0))
    return Math.max(this.#options.timing.sessionTimeoutMs, ...timeouts)
  }

  #looksUntil(members: readonly Member[], now: Instant): Instant {
    const { timing, looksAround, standing: status, membership } = this.#options
    const { beatMs, probeIntervalMs, sessionTimeoutMs } = timing
    if (!looksAround || !status.hasBootstrapPeers(members)) {
      this.#look = undefined
      return now
    }
    if (now < this.#lookUpUntil) return this.#lookUpUntil
    this.#look ??= {
      until: now + probesLookedFor * probeIntervalMs,
      latest: now + sessionTimeoutMs,
    }
    const { until, latest } = this.#look
    if (now < until) return until
    const goesOn = now < latest && membership.isAsking(now)
    this.#look = goesOn
      ? { until: Math.min(now + beatMs, latest), latest }
      : { until, latest: until }
    return this.#look.until
  }

  /**
   * The clusters without a live voter that have a member which has neither announced that it holds
   * nothing nor certainly crashed.
   */
  #heldClusters(members: readonly Member[]): ReadonlySet<string> {
    const { id: self, hasCrashed } = this.#options
    const living = new Set<string | undefined>([undefined])
    const held = new Set<string>()
    for (const member of members) {
      const { clusterId, isVoter, isRetiring, isLost } = decodeTags(member.tags)
      if (isVoter && !isGone(member)) living.add(clusterId)
      // A leaving member releases everything before it announces that it leaves.
      const isFree = member.status === 'left' || isRetiring || isLost || hasCrashed(member.id)
      if (clusterId !== undefined && !isFree && member.id !== self) held.add(clusterId)
    }
    return new Set([...held].filter((clusterId) => !living.has(clusterId)))
  }

  /**
   * The peers without disk storage that have certainly crashed, and so have lost their promises.
   */
  ended(members: readonly Member[]): PeerId[] {
    const { hasCrashed } = this.#options
    const isOver = ({ id, tags }: Member) => hasCrashed(id) && !decodeTags(tags).isDurable
    return members.filter(isOver).map(({ id }) => id)
  }

  /**
   * Call after every step. Returns the inputs needed when this peer's cluster becomes lost, or
   * turns out not to be.
   */
  work(): MachineInput[] {
    const { standing: status } = this.#options
    const isLost = this.#isLost()
    if (isLost === status.isLost) return []
    status.isLost = isLost
    const tags = status.tagsIfChanged()
    const inputs: MachineInput[] = isLost ? [{ room: 'state', input: { type: 'lost' } }] : []
    if (tags !== undefined) inputs.push({ room: 'membership', input: { type: 'tags', tags } })
    return inputs
  }

  #isLost(): boolean {
    const { id, election, state, hasCrashed } = this.#options
    // If there is a leader, the evidence is wrong or the voter set has changed.
    if (election.leader !== undefined || state.configuration === undefined) return false
    const { voters, settings } = state.configuration
    const hasMajorityCrashed = voters.filter(hasCrashed).length >= majority(voters.length)
    const isProven = hasMajorityCrashed && !this.#hasOtherVoters(voters)
    // Without evidence, this peer holds nothing once its session has expired on its own clock.
    const hasNothing = state.session === undefined && !voters.includes(id)
    return (isProven || hasNothing) && !areOfDisks(settings)
  }

  /**
   * Whether a live voter is missing from this peer's log. The log is then behind, and the crashed
   * voters were replaced.
   */
  #hasOtherVoters(voters: readonly PeerId[]): boolean {
    const { membership, standing: status } = this.#options
    return membership.members().some((member) => {
      const { clusterId, isVoter } = decodeTags(member.tags)
      const isOurs = isVoter && clusterId === status.clusterId
      return isOurs && !isGone(member) && !voters.includes(member.id)
    })
  }
}
