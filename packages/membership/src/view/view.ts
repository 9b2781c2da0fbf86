/**
 * This peer's view of the members, and how updates change it (SWIM §4.2).
 *
 * Invariants:
 * - A record is replaced only by one that outranks it (M4).
 * - A peer raises only its own incarnation (M3).
 * - A member is declared dead only after its full suspicion timeout, unless enough members have
 *   evidence of its crash (M2).
 *
 * Only the `#become…` methods change a status.
 */
import {
  type Address,
  earliest,
  type Instant,
  type PeerId,
  type Random,
  unreachable,
} from '@quorate/kernel'
import { BroadcastQueue } from '../gossip/broadcast-queue.ts'
import type { Pace } from '../options.ts'
import { isBelievable, isLive, isUpdated, type Member, outranks, type Update } from './member.ts'
import { type Entry, MemberTable } from './member-table.ts'
import { Suspicion, shortestSuspicionMs } from './suspicion.ts'

export type MemberChange = 'join' | 'alive' | 'suspect' | 'dead' | 'leave' | 'update'

export type ViewMark =
  | 'suspicion-confirmed' // Another peer suspects the same member.
  | 'suspicion-refuted' // A suspect member proved to be alive.
  | 'refuted-others' // This peer refuted a false report about itself.
  | 'death-by-hearsay' // Another peer reported a death, which counts as a suspicion.
  | 'dead-returned' // A dead member came back.
  | 'identity-clash' // One identity is at two addresses.
  | 'address-changed' // A member moved to another address.
  | 'members-full' // This peer refused a member beyond 4,096.

/** A report about this peer was correct, wrong but already superseded, or refuted just now. */
export type Refutation = 'right' | 'wrong' | 'raised'

/** An event that the surrounding machine must act on. */
export type ViewEvent =
  | { readonly type: 'member'; readonly change: MemberChange; readonly member: Member }
  | { readonly type: 'mark'; readonly mark: ViewMark }
  /** An unknown peer must be verified, as it may be gone. `isOwnWord`: it reported itself. */
  | { readonly type: 'stranger'; readonly member: Member; readonly isOwnWord: boolean }
  | { readonly type: 'entered'; readonly member: Member }
  /** Notify the suspect, so that it can refute before the suspicion spreads. */
  | { readonly type: 'accused'; readonly member: Member }
  /** Others suspect this member. Probe it now, to confirm that or obtain its refutation. */
  | { readonly type: 'doubted'; readonly member: Member }
  /** A suspicion has lasted for half of its time. `isOwn`: this peer is one of its reporters. */
  | { readonly type: 'unrefuted'; readonly member: Member; readonly isOwn: boolean }
  /** This peer's id was reported at another address. */
  | { readonly type: 'clash'; readonly address: Address }
  /** A dead member is back. Compare views to find the rest of a healed partition. */
  | { readonly type: 'returned'; readonly member: Member }

export interface ViewOptions {
  readonly self: Member
  readonly pace: Pace
  readonly random: Random
  readonly now: Instant
  readonly emit: (event: ViewEvent) => void
  /** Lengthens a new suspicion, because its refutation spreads slowly under overload. */
  readonly loadFactor: (now: Instant) => number
  /** Offers a join or a changed record to the `Hub`. Returns false if it is to be gossiped. */
  readonly batch: (id: PeerId, isNew: boolean, knownTo: PeerId | undefined) => boolean
}

/** The sender of an update. */
export interface Source {
  readonly id: PeerId
  /** Whether the message is known to be fresh: it came over a link or answers a join. */
  readonly isPresent: boolean
  /** The sender's hub, if both are in a wave and the message is a view or a batch. */
  readonly hub?: PeerId | undefined
  /** Whether the members that it reports as alive need not be verified. */
  readonly isTrusted?: boolean
}

/** One peer's report that a member does not answer. */
export interface Report {
  readonly accuser: PeerId
  readonly isCrash: boolean
  /** Whether a peer other than the accuser has passed it on. @default false */
  readonly isSecondHand?: boolean
  /** When this peer's probe failed, if it has held the report back. @default now */
  readonly since?: Instant
}

/** Keeps forged members from exhausting memory. */
const maxMembers = 4_096

export class View {
  readonly table: MemberTable
  readonly gossip: BroadcastQueue
  readonly #pace: Pace
  readonly #emit: (event: ViewEvent) => void
  readonly #loadFactor: ViewOptions['loadFactor']
  readonly #batch: ViewOptions['batch']
  #self: Update
  /** The first incarnation at the current address, if this process has had another; otherwise 0. */
  #movedIn = 0

  constructor({ self, pace, random, now, emit, loadFactor, batch }: ViewOptions) {
    this.table = new MemberTable(self.id, random)
    this.gossip = new BroadcastQueue(pace.crashWitnesses)
    this.#pace = pace
    this.#emit = emit
    this.#loadFactor = loadFactor
    this.#batch = batch
    this.#self = plainUpdate(self)
    this.#setSelf(self, now)
  }

  /** This peer's own record, as sent to others. */
  get self(): Update {
    return this.#self
  }

  get isLeaving(): boolean {
    return this.#self.member.status === 'left'
  }

  /** Changes this peer's record and raises its incarnation, so that the new record wins. */
  restate(change: Partial<Pick<Member, 'address' | 'tags' | 'metadata'>>, now: Instant): void {
    const { member } = this.#self
    if (change.address !== undefined) this.#movedIn = member.incarnation + 1
    const isBatched = change.address === undefined && this.#batch(member.id, false, undefined)
    this.#setSelf({ ...member, ...change, incarnation: member.incarnation + 1 }, now, isBatched)
    this.#emit({ type: 'member', change: 'update', member: this.#self.member })
  }

  /** Marks this peer as left, which is final for this incarnation, and gossips that. */
  leave(now: Instant): void {
    this.#setSelf({ ...this.#self.member, status: 'left' }, now)
  }

  /** Refutes a wrong report about this peer, raising the incarnation if necessary. */
  refute(said: Member, now: Instant): Refutation {
    const own = this.#self.member
    if (!isBelievable(said, own)) return 'wrong'
    if (this.isLeaving) return said.status === 'left' ? 'right' : 'wrong'
    if (said.address !== own.address && said.incarnation >= this.#movedIn) {
      this.#mark('identity-clash')
      if (isLive(said)) this.#emit({ type: 'clash', address: said.address })
    }
    const isWrong = said.status !== 'alive' || isUpdated(own, said)
    // The sender missed an earlier refutation. Resend it without raising the incarnation.
    if (said.incarnation < own.incarnation) return isWrong ? 'wrong' : 'right'
    if (said.incarnation === own.incarnation && !isWrong) return 'right'
    this.#mark('refuted-others')
    this.#setSelf({ ...own, incarnation: said.incarnation + 1 }, now)
    return 'raised'
  }

  /** Applies an update about another member if it outranks the known record. */
  learn(update: Update, source: Source, now: Instant): void {
    const { id: from } = source
    const { member, accuser = from, isCrash } = update
    const report = { accuser, isCrash, isSecondHand: accuser !== from }
    const known = this.table.get(member.id)
    if (known === undefined) {
      this.#learnOfUnknownPeer(member, source, now)
      return
    }
    if (member.address !== known.member.address) this.#noteAddress(member, known.member)
    if (!outranks(member, known.member)) {
      const isSame = member.incarnation === known.member.incarnation
      if (isSame && member.status === 'suspect' && known.member.status === 'suspect') {
        this.suspectMember(known.member, report, now)
      }
      return
    }
    switch (member.status) {
      case 'alive': {
        const isPlain = known.member.status === 'alive' && known.member.address === member.address
        this.#becomeAlive(member, now, isPlain && this.#batch(member.id, false, source.hub))
        break
      }
      case 'suspect':
        this.suspectMember(member, report, now)
        break
      case 'dead':
        this.#hearOfDeath(member, known, from, now)
        break
      case 'left':
        this.#becomeLeft(member, now)
        break
      default:
        unreachable(member.status)
    }
  }

  /** Adds an unknown peer that has answered, directly or through a relay. `knownTo`: a hub that has its record. */
  admit(member: Member, now: Instant, knownTo?: PeerId): void {
    if (this.table.get(member.id) !== undefined) return
    if (this.table.size >= maxMembers) this.#mark('members-full')
    else this.#becomeAlive(member, now, this.#batch(member.id, true, knownTo))
  }

  /**
   * Adds a reporter to the suspicion of this incarnation, and starts it if necessary. Only the few
   * members that hear of it from a reporter turn to the suspect at once. If all did, a member that is
   * only slow would get more work with every member of the group.
   */
  suspectMember(member: Member, by: Report, now: Instant): void {
    const { accuser, isCrash, isSecondHand = false, since = now } = by
    const known = this.table.get(member.id)
    const running = known?.member.incarnation === member.incarnation ? known.suspicion : undefined
    const suspicion = running ?? this.#newSuspicion(since, now)
    if (!suspicion.addReporter(accuser, isCrash)) return
    const suspect: Member = { ...member, status: 'suspect' }
    const update: Update = { member: suspect, accuser, isCrash }
    if (running === undefined) {
      this.#becomeSuspect(update, suspicion, now)
      if (!isSecondHand) this.#emit({ type: 'accused', member: suspect })
    } else {
      this.#mark('suspicion-confirmed')
      this.gossip.add(update)
    }
    this.#judge(suspect, suspicion, now)
    if (this.table.get(member.id)?.member.status !== 'suspect') return
    const isOwn = accuser === this.#self.member.id
    if (!isOwn && (isCrash || (running === undefined && !isSecondHand))) {
      this.#emit({ type: 'doubted', member: suspect })
    }
  }

  /** Has the suspects asked once more, and declares dead those whose timeout has passed. */
  judgeAll(now: Instant): void {
    for (const { member, suspicion } of this.table.suspects()) {
      if (suspicion?.takeReview(now) === true) {
        const isOwn = suspicion.hasReporter(this.#self.member.id)
        if (!isOwn && suspicion.needsReporters) this.#emit({ type: 'doubted', member })
        else this.#emit({ type: 'unrefuted', member, isOwn })
      }
      this.#judge(member, suspicion, now)
    }
  }

  /** Returns when the next suspicion needs a review or times out. */
  deadline(): Instant | undefined {
    let first: Instant | undefined
    for (const { suspicion } of this.table.suspects()) {
      first = earliest(first, suspicion?.reviewAt, suspicion?.deadAt(this.#crashReportsNeeded()))
    }
    return first
  }

  /** Extends all suspicions by the time this peer was stalled and could not receive refutations. */
  forgive(durationMs: number): void {
    for (const { suspicion } of this.table.suspects()) suspicion?.forgive(durationMs)
  }

  /** Removes expired tombstones and returns their members. */
  reap(now: Instant): Member[] {
    return this.table.reap(this.#pace.tombstoneMs, now)
  }

  /** Admits a peer that reports itself in a fresh message, or comes with a wave. Any other is verified first. */
  #learnOfUnknownPeer(member: Member, source: Source, now: Instant): void {
    if (!isLive(member)) return
    const isOwnWord = member.id === source.id
    const isCertain = source.isTrusted === true || (isOwnWord && source.isPresent)
    if (isCertain && member.status === 'alive') this.admit(member, now, source.hub)
    else this.#emit({ type: 'stranger', member, isOwnWord })
  }

  /**
   * Treats a reported death as a suspicion while the member is alive here. After a partition heals,
   * the other side reports this side's live members as dead, and they must get a chance to refute.
   */
  #hearOfDeath(member: Member, { suspicion, ...known }: Entry, from: PeerId, now: Instant): void {
    if (known.member.status === 'alive') {
      this.#mark('death-by-hearsay')
      this.suspectMember(member, { accuser: from, isCrash: false }, now)
      return
    }
    const isSettled =
      suspicion === undefined ||
      suspicion.isConfirmed ||
      now - suspicion.startedAt >= this.#pace.crashSuspicionMs
    if (isSettled) this.#becomeDead(member, now)
  }

  #newSuspicion(startedAt: Instant, now: Instant): Suspicion {
    const pace = this.#pace
    const size = this.table.liveOthers + 1
    const shortestMs = shortestSuspicionMs(size, pace) * this.#loadFactor(now)
    return new Suspicion({
      startedAt,
      shortestMs,
      longestMs: shortestMs * pace.suspicionStretch,
      // Neither the suspect nor this peer confirms.
      confirmations: Math.min(pace.confirmations, size - 2),
      crashMs: pace.crashSuspicionMs,
    })
  }

  #judge(member: Member, suspicion: Suspicion | undefined, now: Instant): void {
    if (suspicion === undefined) return
    if (now >= suspicion.deadAt(this.#crashReportsNeeded())) this.#becomeDead(member, now)
  }

  /**
   * The possible reporters exclude the suspect and include this peer, so they equal `liveOthers`.
   */
  #crashReportsNeeded(): number {
    return Math.min(this.#pace.crashWitnesses, this.table.liveOthers)
  }

  #becomeAlive(member: Member, now: Instant, isBatched: boolean): void {
    const before = this.table.get(member.id)?.member.status
    this.#enter(plainUpdate({ ...member, status: 'alive' }), undefined, now, isBatched)
    this.#emit({ type: 'entered', member })
    if (before === 'suspect') this.#mark('suspicion-refuted')
    if (before !== 'dead') return
    this.#mark('dead-returned')
    this.#emit({ type: 'returned', member })
  }

  #becomeSuspect(update: Update, suspicion: Suspicion, now: Instant): void {
    this.#enter(update, suspicion, now)
  }

  #becomeDead(member: Member, now: Instant): void {
    this.#enter(plainUpdate({ ...member, status: 'dead' }), undefined, now)
  }

  #becomeLeft(member: Member, now: Instant): void {
    this.#enter(plainUpdate(member), undefined, now)
  }

  /** Replaces a member's record, notifies the host and gossips the update. */
  #enter(update: Update, suspicion: Suspicion | undefined, now: Instant, isBatched = false): void {
    const { member } = update
    const before = this.table.get(member.id)?.member
    this.table.put({ member, update, suspicion }, now)
    if (!isBatched) this.gossip.add(update)
    const change = changeOf(before, member)
    if (change !== undefined) this.#emit({ type: 'member', change, member })
    if (before !== undefined && isUpdated(before, member)) {
      this.#emit({ type: 'member', change: 'update', member })
    }
  }

  #setSelf(member: Member, now: Instant, isBatched = false): void {
    this.#self = plainUpdate(member)
    this.table.put({ member, update: this.#self, suspicion: undefined }, now)
    if (!isBatched) this.gossip.add(this.#self)
  }

  #noteAddress(member: Member, known: { incarnation: number; address: Address }): void {
    if (member.incarnation > known.incarnation) this.#mark('address-changed')
    else if (member.incarnation === known.incarnation) this.#mark('identity-clash')
  }

  #mark(mark: ViewMark): void {
    this.#emit({ type: 'mark', mark })
  }
}

function plainUpdate(member: Member): Update {
  return { member, accuser: undefined, isCrash: false }
}

/** Names a status change. Returns undefined if the status is the same. */
function changeOf(before: Member | undefined, after: Member): MemberChange | undefined {
  if (before?.status === after.status) return undefined
  switch (after.status) {
    case 'alive':
      return before === undefined || before.status === 'left' ? 'join' : 'alive'
    case 'left':
      return 'leave'
    default:
      return after.status
  }
}
