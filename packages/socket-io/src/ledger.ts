/**
 * What one replica knows of every party: each sender's sequence of events, and each server.
 *
 * The rule is that a replica gets each event, or calls `onLoss`. A running sender shows a loss itself,
 * as a gap in its numbers. A sender that ends leaves its final count with the replicas, and a server
 * that ends leaves its ledger. Replicas merge each other's ledgers, so a count outlives its sender.
 *
 * A replica has lost events if it lacks some of a party that has ended. After an absence, it also
 * doubts each party that was there: a sender may have emitted, and a server may have been the only one
 * to hear of a script. Any replica without that doubt removes it. If the party has ended and the doubt
 * stays, the replica assumes the worst.
 *
 * A report covers no event that arrives after it. A sender's kernel can deliver events long after the
 * sender has gone. Unless that sender returns, they cause a doubt too.
 */
import type { Account, Report, Run } from './account.ts'
import type { Group } from './group.ts'

class Entry {
  readonly run: Run
  member: string
  /** The highest known count, and the time of its last event. Each estimate of that time is late. */
  count = 0
  lastAt: number
  /** How far the sequence has arrived here; undefined before its first message. */
  got: number | undefined
  arrivedAt = 0
  /** When this replica saw the party go. */
  presentUntil = Number.NEGATIVE_INFINITY
  isFinal = false
  isOver = false
  /** Whether its crash was evident at once, which shows that no cut was in between. */
  isCrashSeen = false
  isUnsure = false
  isDoubted = false
  /** Whether `count` is binding without being final, because this replica learned it after an absence. */
  isOwed = false
  /** Whether an event has arrived after the party had gone, and no replica has ruled out further ones. */
  isLate = false
  /** The checks since the entry last changed. Unlike time, they do not pass in a stall. */
  checks = 0

  constructor(run: Run, member: string, lastAt: number) {
    this.run = run
    this.member = member
    this.lastAt = lastAt
  }
}

export const checkMs = 250
/** What an ended party has sent may still be on its way. */
const graceChecks = 2_000 / checkMs
/** A member that is still alive after this long has outlived the absence. */
const aliveChecks = 10_000 / checkMs
/** A silent party may only be stalled or cut off, and has 60 s to return. */
const silentChecks = 70_000 / checkMs
const present = Number.POSITIVE_INFINITY
const maxEntries = 1_024
/** Another replica can date an event later by as much as it took to catch up. */
const maxSkewMs = 120_000

export class Ledger {
  readonly #group: Group
  readonly #entries = new Map<Run, Entry>()
  readonly #startedAt: number
  #forgottenAt = 0
  /** The latest report. It covers all earlier events, so that one absence disconnects the clients once. */
  #reportedAt = 0
  /** When the absence began that this replica is still asking the others about. */
  #awaySince: number | undefined
  /** Whether an entry that this replica needed has been dropped, here or elsewhere. */
  #isOverrun = false

  constructor(group: Group) {
    this.#group = group
    this.#startedAt = this.#now()
  }

  get isSettled(): boolean {
    return !this.#isOverrun && !this.#entries.values().some(this.#isOpen)
  }

  /** Whether a server may still run that this peer takes for dead, or has forgotten. */
  get missesServer(): boolean {
    const isMissing = (one: Entry) => (this.#statusOf(one) ?? 'dead') === 'dead'
    const mayRun = (one: Entry) => isServer(one) && !one.isFinal && !one.isOver
    return this.#entries.values().filter(mayRun).some(isMissing)
  }

  wasRunning(agoMs: number): boolean {
    return this.#now() - agoMs >= this.#startedAt
  }

  gotOf(run: number): number | undefined {
    return this.#entries.get(run)?.got
  }

  /** Records that the sender's first `count` events have arrived, or have been reported as lost. */
  onArrived(member: string, run: number, count: number, idleMs: number, isEvent = false): void {
    const lastAt = this.#now() - idleMs
    const entry = this.#entries.get(run) ?? this.#add(run, member, lastAt)
    if (isEvent) entry.arrivedAt = this.#now()
    entry.isLate ||= isEvent && this.#hasGone(entry)
    const hasMoved = entry.member !== member
    if (hasMoved || entry.isOver) {
      entry.member = member
      entry.isOver &&= entry.isFinal
      entry.isCrashSeen = false
      this.#follow(entry)
      // The sender has returned under another id.
      if (hasMoved && entry.presentUntil === present) entry.isLate = false
    }
    raise(entry, count, lastAt)
    entry.got = count
    entry.isOwed &&= count < entry.count
    if (this.#awaySince === undefined && entry.presentUntil === present)
      entry.isDoubted = entry.isUnsure = false
    entry.checks = 0
  }

  /**
   * `isFresh`: whether the account was made after this replica's latest absence. Another may have
   * waited in a socket since that absence began. Only within it does the author's clock count.
   */
  merge({ reports, forgottenMs }: Account, isFresh: boolean, authorAt = this.#now()): void {
    const madeAt = Math.min(this.#now(), Math.max(authorAt, this.#awaySince ?? this.#now()))
    const forgottenAt = forgottenMs === undefined ? 0 : madeAt - forgottenMs
    if (isFresh && this.#awaySince !== undefined && forgottenAt >= this.#awaySince) {
      this.#isOverrun = true
      this.#awaySince = this.#now()
    }
    for (const report of reports)
      if (report.run !== this.#group.run) this.#merge(report, isFresh, madeAt)
    this.#forgottenAt = Math.max(this.#forgottenAt, forgottenAt)
  }

  /** `own` are the reports about this peer. */
  account(own: readonly Report[]): Account {
    const now = this.#now()
    const reports = Array.from(this.#entries.values(), (entry) => ({
      ...{ run: entry.run, member: entry.member, n: entry.count, idleMs: now - entry.lastAt },
      ...(entry.isFinal && { isFinal: true }),
      ...(entry.isOver && { isOver: true }),
      ...((entry.isUnsure || entry.isLate) && { isUnsure: true }),
    }))
    return { reports: [...reports, ...own], forgottenMs: now - this.#forgottenAt }
  }

  onMember(id: string): void {
    for (const entry of this.#entries.values()) {
      if (entry.member !== id) continue
      // A sender that returns shows its losses itself.
      if (entry.presentUntil !== present && this.#isPresent(entry)) entry.isLate = false
      this.#follow(entry)
    }
  }

  /** The member's process has crashed or restarted. */
  onEnded(id: string): void {
    for (const entry of this.#entries.values()) {
      if (entry.member !== id || entry.isOver) continue
      if (isServer(entry) && this.#isPresent(entry)) continue
      entry.isOver = true
      entry.isCrashSeen = entry.presentUntil >= this.#now() - checkMs
      entry.checks = 0
      entry.presentUntil = Math.min(entry.presentUntil, this.#now())
    }
  }

  /** The member has left before all its messages had arrived here. */
  onLeftEarly(id: string): void {
    for (const entry of this.#entries.values())
      if (entry.member === id && entry.got !== undefined && !entry.isOver) doubt(entry)
  }

  /** The peer reports a loss of this member, as it does once the member's late events have ceased. */
  onSilent(id: string): void {
    for (const entry of this.#entries.values())
      if (entry.member === id && entry.isLate && entry.arrivedAt >= this.#reportedAt) doubt(entry)
  }

  onAway(awayMs: number, isCut = false): void {
    const since = this.#now() - awayMs
    this.#awaySince = Math.min(since, this.#awaySince ?? since)
    for (const id of this.#group.others()) {
      const run = this.#group.runOf(id)
      if (typeof run === 'string' && !this.#entries.has(run)) this.#add(run, id, this.#now())
    }
    for (const entry of this.#entries.values())
      if (entry.presentUntil >= since && !(isCut && entry.isCrashSeen)) doubt(entry)
  }

  /** Called when the replicas have answered after an absence. */
  onReturned(): void {
    this.#awaySince = undefined
  }

  /**
   * Returns the members whose events this replica has lost, or cannot rule out having lost.
   * `hasAskedAll`: whether no live replica is left that could remove a doubt.
   */
  check(hasAskedAll: boolean): Set<string> {
    const lost = new Set(this.#isOverrun ? [this.#group.peer.id] : [])
    this.#isOverrun = false
    for (const entry of this.#entries.values().filter(this.#isOpen)) {
      const status = this.#statusOf(entry)
      const isReplaced = isServer(entry) && status === 'alive' && !this.#isPresent(entry)
      const hasEnded = entry.isOver || status === 'left' || isReplaced
      const isDecided = hasEnded && (hasAskedAll || this.#lacks(entry))
      if (++entry.checks >= (isDecided ? graceChecks : silentChecks)) lost.add(entry.member)
      // An emitter has no handler to ask.
      else if (!isServer(entry) && !hasEnded && status === 'alive' && entry.checks >= aliveChecks)
        entry.isDoubted = entry.isUnsure = false
    }
    if (lost.size === 0) return lost
    for (const entry of this.#entries.values().filter(this.#isOpen)) {
      if (lost.has(entry.member)) entry.got = entry.count
      entry.isDoubted = false
    }
    this.#reportedAt = this.#now()
    return lost
  }

  #merge(report: Report, isFresh: boolean, madeAt: number): void {
    const { run, member, n, isFinal = false, isOver = false, isUnsure = false } = report
    const lastAt = madeAt - report.idleMs
    const known = this.#entries.get(run)
    if (member === this.#group.peer.id && run === this.#group.runOf(member)) return
    // This replica may have had those events, and dropped the entry.
    if (known === undefined && lastAt < this.#forgottenAt + maxSkewMs) return
    const entry = known ?? this.#add(run, member, lastAt)
    if (n > entry.count || (isOver && !entry.isOver)) entry.checks = 0
    raise(entry, n, lastAt)
    entry.isOwed ||= (this.#awaySince !== undefined || entry.isLate) && (entry.got ?? 0) < n
    entry.isFinal ||= isFinal
    entry.isOver ||= isOver
    // A replica that lacks a late event cannot know what followed it.
    const isSure = isFresh && !isUnsure && (!entry.isLate || n === entry.count)
    if (isFinal || isSure) entry.isDoubted = entry.isUnsure = entry.isLate = false
    else if (known === undefined) entry.isUnsure = isUnsure
    if (isFinal || isOver) this.#follow(entry)
  }

  readonly #isOpen = (entry: Entry): boolean => entry.isDoubted || this.#lacks(entry)

  /** A sender that crashes beside healthy replicas may leave them with different counts. */
  #lacks({ got, count, lastAt, arrivedAt, isFinal, isOwed }: Entry): boolean {
    const isUnreported = Math.max(lastAt, arrivedAt) >= this.#reportedAt
    const isForThis = isUnreported && (got !== undefined || lastAt >= this.#startedAt)
    return (isFinal || isOwed) && isForThis && (got ?? 0) < count
  }

  /** A new sender's event can precede its record, and a crashed one's can just follow the evidence. */
  #hasGone(entry: Entry): boolean {
    if (entry.presentUntil === Number.NEGATIVE_INFINITY && !this.#statusOf(entry)) return false
    return entry.presentUntil < Math.max(this.#now() - graceChecks * checkMs, this.#reportedAt)
  }

  #isPresent(entry: Entry): boolean {
    const status = this.#statusOf(entry)
    if (entry.isOver || (status !== 'alive' && status !== 'suspect')) return false
    return !isServer(entry) || this.#group.runOf(entry.member) === entry.run
  }

  #follow(entry: Entry): void {
    const status = this.#statusOf(entry)
    const isPresent = this.#isPresent(entry)
    if (isPresent !== (entry.presentUntil === present)) entry.checks = 0
    entry.presentUntil = isPresent ? present : Math.min(entry.presentUntil, this.#now())
    entry.isOver ||= entry.isFinal && (status === 'left' || status === 'dead')
  }

  #add(run: Run, member: string, lastAt: number): Entry {
    if (this.#entries.size >= maxEntries) this.#forgetOldest()
    const entry = new Entry(run, member, lastAt)
    this.#entries.set(run, entry)
    this.#follow(entry)
    return entry
  }

  /** Many short scripts must not displace a party that is still there, or an open question. */
  #forgetOldest(): void {
    const timeOf = (entry: Entry) =>
      this.#isOpen(entry) ? Number.MAX_VALUE : Math.max(entry.lastAt, entry.presentUntil)
    const oldest = this.#entries.values().reduce((a, b) => (timeOf(b) < timeOf(a) ? b : a))
    this.#entries.delete(oldest.run)
    this.#isOverrun ||= this.#isOpen(oldest)
    this.#forgottenAt = Math.max(this.#forgottenAt, oldest.lastAt)
  }

  #statusOf({ member }: Entry) {
    return this.#group.peer.members.get(member)?.status
  }

  #now(): number {
    return this.#group.peer.jobs.time.dateNow()
  }
}

function isServer({ run }: Entry): boolean {
  return typeof run === 'string'
}

function raise(entry: Entry, count: number, lastAt: number): void {
  if (count < entry.count) return
  entry.lastAt = count > entry.count ? lastAt : Math.min(entry.lastAt, lastAt)
  entry.count = count
}

function doubt(entry: Entry): void {
  if (entry.isFinal) return
  entry.isDoubted = entry.isUnsure = true
  entry.checks = 0
}
