/**
 * Keeps a silent link from costing a lease or a session. TCP doubles its wait after each loss, so a
 * link can stay silent twice as long as the network. One that a firewall has forgotten stays silent
 * for good.
 *
 * When an answer is overdue, this peer pings the other over the link. Until that ping is answered:
 *
 * 1. Small messages also travel as datagrams, in both directions; see `FrameCopies`. A peer that is only
 *    stalled must not get all twice, so until the link is shown to be at fault, only heartbeats
 *    and keep-alives do.
 * 2. Once datagrams have passed for 2 s, the link is redialled. By then TCP has usually recovered,
 *    and handshakes would only delay the sessions.
 * 3. Once they have passed for 4.5 s, the copies end. Large entries need a link, so a peer without one
 *    must lose its session, and a leader its lease. Under packet loss one link can take longer, so a
 *    peer whose pings another voter answers goes on for up to 15 s.
 *
 * The times are those of the default timing. A peer relies on its copies only once it has got one from
 * the other, which shows that both accept them.
 */
import {
  earliest,
  forgetOldest,
  type Instant,
  never,
  type PeerId,
  safetyPeriodOf,
  type Timing,
} from '@quorate/kernel'
import { lateMs, recoveryMs } from '../silence/thresholds.ts'

/** Shares of the safety period. */
const redialShare = 0.4
const copiesShare = 0.9
const linkedCopiesShare = 3
const repeatShare = 3

/** Short sessions must end sooner without a link. */
const shortCopiesShare = 0.7

/** The share of the session timeout after which a link without copies is redialled. */
const uncopiedShare = 0.3

/** A ping or its answer can be lost with a link, so it is repeated in every so many intervals. */
const pingIntervals = 4

const maxPeers = 4_096

export interface SilentLinksOptions {
  readonly timing: Timing
  /** Whether this peer's own link is open. */
  readonly isOpen: (peer: PeerId) => boolean
  readonly isRelayed: (peer: PeerId) => boolean
  /** Whether this peer hears no member, or has just heard one again. */
  readonly isInOutage: () => boolean
  /** The silence that overload can explain; 0 without overload. */
  readonly doubtMs: (peer: PeerId, now: Instant) => number
  /** Whether the two peers can exchange copies, as far as this one knows. */
  readonly takesCopies: (peer: PeerId) => boolean
  /** Asks for an answer over the links or by datagram, or sends a copy without a message. */
  readonly ping: (peer: PeerId, by: 'link' | 'datagram' | 'copy') => void
  readonly voters: () => readonly PeerId[]
  /** `isRepeat`: the link was silent after its last redial too, long ago, so this is no news. */
  readonly redial: (peer: PeerId, now: Instant, isRepeat: boolean) => void
  /** Reports a closed link that `isRedialling` has hidden until now. */
  readonly giveUp: (peer: PeerId) => void
}

/** A link whose ping is unanswered. */
interface Check {
  readonly since: Instant
  /** Whether this peer has missed an answer itself, and was not only asked for copies. */
  isOwn: boolean
  /** How long the link had been silent when the check began. */
  readonly silentMs: number
  /** `bridging`: copies stand in for the link that is being redialled. */
  phase: 'waiting' | 'bridging' | 'redialling' | 'redialled'
  dueAt: Instant
  intervals: number
  hasCopies: boolean
  /** Whether an outage, or the other peer, has shown that the link is at fault. */
  isAtFault: boolean
  heardSince: Instant | undefined
  /** Whether a datagram has come in this interval. */
  isHeard: boolean
  /** The sum of the intervals with a datagram, since the link last worked. A stall of either peer adds nothing. */
  heardMs: number
}

export class SilentLinks {
  readonly #options: SilentLinksOptions
  readonly #checks = new Map<PeerId, Check>()
  /** Until when copies go on after a link has recovered, because packet loss stalls it again. */
  readonly #recovered = new Map<PeerId, Instant>()
  /** When each peer's link last delivered a frame. */
  readonly #framedAt = new Map<PeerId, Instant>()
  /** When a voter last answered a ping, which shows that TCP passes in both directions. */
  #answeredAt: Instant = never
  #votersPingedAt: Instant = never

  constructor(options: SilentLinksOptions) {
    this.#options = options
  }

  /** Call this for each frame that a link delivers. */
  onFrame(from: PeerId, now: Instant): void {
    this.#framedAt.set(from, now)
    forgetOldest(this.#framedAt, maxPeers)
  }

  /**
   * Pings the peer over its link, unless a ping is under way. `reportedMs` is the silence that the
   * peer has reported, if it has asked for copies.
   */
  check(peer: PeerId, now: Instant, reportedMs = 0): void {
    const { isOpen, doubtMs } = this.#options
    const isOwn = reportedMs === 0
    const running = this.#checks.get(peer)
    if (running !== undefined) running.isOwn ||= isOwn
    if (running !== undefined || !isOpen(peer)) return
    // Peers that are only late must not give each other more work.
    const silentMs = Math.max(this.#framelessMs(peer, now), reportedMs)
    if (silentMs < doubtMs(peer, now)) return this.onPing(peer)
    this.#begin(peer, now, silentMs, isOwn)
  }

  /** Checks the link and blames it, even if frames arrive. Those show only that the link back works. */
  distrust(peer: PeerId, now: Instant): void {
    if (!this.#checks.has(peer) && this.#options.isOpen(peer))
      this.#begin(peer, now, this.#framelessMs(peer, now), true)
    this.blame(peer)
  }

  #begin(peer: PeerId, now: Instant, silentMs: number, isOwn: boolean): void {
    const silence = {
      silentMs,
      hasCopies: false,
      isAtFault: false,
      heardSince: undefined,
      isHeard: false,
      heardMs: 0,
    }
    const dueAt = now + this.#intervalMs
    this.#checks.set(peer, { since: now, isOwn, phase: 'waiting', dueAt, intervals: 0, ...silence })
    this.#options.ping(peer, 'link')
    this.#options.ping(peer, 'copy')
  }

  /** Records that the link, which is being checked, is at fault. */
  blame(peer: PeerId): void {
    const check = this.#checks.get(peer)
    if (check !== undefined) check.isAtFault = true
  }

  /** Whether the link is at fault, and not the peer: copies have overtaken it, or there was an outage. */
  isAtFault(peer: PeerId, now: Instant): boolean {
    const { timing, isInOutage } = this.#options
    const check = this.#checks.get(peer)
    if (check === undefined || this.#hasRecovered(peer, now)) return this.#hasRecovered(peer, now)
    const isOvertaken = check.hasCopies && now - (check.heardSince ?? now) >= lateMs(timing)
    return check.isAtFault || isOvertaken || isInOutage()
  }

  /** Whether the link's ping has been unanswered for longer than a working link takes. */
  isSilent(peer: PeerId, now: Instant): boolean {
    return now - (this.#checks.get(peer)?.since ?? now) >= lateMs(this.#options.timing)
  }

  /** Whether the state machines still count the link as open, because copies stand in for it. */
  isRedialling(peer: PeerId): boolean {
    return this.#checks.get(peer)?.phase === 'bridging'
  }

  sendsCopies(peer: PeerId, now: Instant): boolean {
    const check = this.#checks.get(peer)
    return check ? now < this.#copiesUntil(check) : this.#hasRecovered(peer, now)
  }

  /** Whether copies have proved better than the link. */
  prefersCopies(peer: PeerId, now: Instant): boolean {
    const check = this.#checks.get(peer)
    const doPass = check === undefined || (check.hasCopies && this.isSilent(peer, now))
    return doPass && this.isAtFault(peer, now)
  }

  /**
   * The silence that a copy reports, or 0 if it asks for none in return. A peer that only follows
   * another's request returns it only after longer than any round trip, or two would never stop.
   */
  reportedMs(peer: PeerId, now: Instant): number {
    const check = this.#checks.get(peer)
    const asks = check !== undefined && (check.isOwn || now - check.since >= 2 * this.#intervalMs)
    return asks ? 1 + Math.floor(this.#framelessMs(peer, now)) : 0
  }

  /** Takes note of a copy and the silence that it reports. Returns whether it is to be read. */
  onCopy(peer: PeerId, now: Instant, reportedMs = 0): boolean {
    const check = this.#checks.get(peer)
    if (check === undefined) return this.#options.isOpen(peer)
    // If this peer's link delivers frames, the link back has lost the answer.
    if (reportedMs > 0) check.heardMs = Math.min(check.heardMs, reportedMs)
    check.hasCopies = true
    this.onDatagram(peer, now)
    return now < this.#copiesUntil(check)
  }

  onDatagram(peer: PeerId, now: Instant): void {
    const check = this.#checks.get(peer)
    if (check === undefined) return
    // After a pause, the answer over the link follows at once.
    if (check.heardSince === undefined) check.dueAt = now + lateMs(this.#options.timing)
    check.heardSince ??= now
    check.isHeard = true
  }

  /** The peer misses an answer although its link works, so the datagrams may be what is lost. */
  onPing(peer: PeerId): void {
    this.#recovered.delete(peer)
  }

  /** The peer has answered a ping over the links. */
  onAnswer(peer: PeerId, now: Instant): void {
    const { timing, doubtMs, voters } = this.#options
    if (voters().includes(peer)) this.#answeredAt = now
    const check = this.#checks.get(peer)
    if (check === undefined) return
    this.#forget(peer)
    // A peer that is only slow answers on both paths at once, and copies would slow it further.
    const leadMs = now - (check.heardSince ?? now)
    if (!check.hasCopies || leadMs < lateMs(timing) + doubtMs(peer, now)) return
    this.#recovered.set(peer, now + recoveryMs(timing))
    forgetOldest(this.#recovered, maxPeers)
  }

  onOpened(peer: PeerId): void {
    const check = this.#checks.get(peer)
    if (check === undefined) return
    check.phase = 'redialled'
    check.heardMs = 0
    this.#options.ping(peer, 'link')
  }

  onClosed(peer: PeerId): void {
    const phase = this.#checks.get(peer)?.phase
    if (phase !== 'bridging' && phase !== 'redialling') this.#forget(peer)
  }

  tick(now: Instant): void {
    for (const [peer, check] of this.#checks) if (now >= check.dueAt) this.#review(peer, check, now)
  }

  deadline(): Instant | undefined {
    let first: Instant | undefined
    for (const { dueAt } of this.#checks.values()) first = earliest(first, dueAt)
    return first
  }

  /** Long sessions must not make large writes wait longer. */
  get #periodMs(): number {
    const { timing } = this.#options
    return Math.min(safetyPeriodOf(timing), Math.max(5_000, 100 * timing.heartbeatMs))
  }

  get #intervalMs(): number {
    const { timing } = this.#options
    return Math.max(Math.min(timing.sessionTimeoutMs, this.#periodMs) / 20, lateMs(timing))
  }

  /** An outage does not count, so the time starts again with the first datagram. */
  #copiesUntil({ since, heardSince = since, silentMs }: Check): Instant {
    const { timing } = this.#options
    const share = timing.sessionTimeoutMs < this.#periodMs ? shortCopiesShare : copiesShare
    // A peer without a link must lose its session within two timeouts, however late that is noticed.
    const spentMs = Math.min(silentMs, this.#periodMs / 4) + lateMs(timing)
    const unlinkedMs = Math.min(share * this.#periodMs, this.#periodMs - spentMs)
    const linkedMs = Math.min(
      this.#answeredAt - heardSince + unlinkedMs,
      linkedCopiesShare * this.#periodMs,
    )
    return heardSince + Math.max(unlinkedMs, linkedMs)
  }

  #framelessMs(peer: PeerId, now: Instant): number {
    return Math.min(now - (this.#framedAt.get(peer) ?? never), safetyPeriodOf(this.#options.timing))
  }

  #hasRecovered(peer: PeerId, now: Instant): boolean {
    return now < (this.#recovered.get(peer) ?? never)
  }

  #forget(peer: PeerId): void {
    this.#checks.delete(peer)
    this.#recovered.delete(peer)
  }

  #review(peer: PeerId, check: Check, now: Instant): void {
    const { ping, redial, giveUp, isOpen } = this.#options
    const { phase, isHeard, hasCopies } = check
    const isOver = now >= this.#copiesUntil(check)
    const mayRedial = phase === 'waiting' || phase === 'redialled'
    check.dueAt = now + this.#intervalMs * (isOver ? pingIntervals : 1)
    check.isHeard = false
    if (isHeard) check.heardMs += this.#intervalMs
    if (isOver && (phase === 'bridging' || phase === 'redialling')) {
      this.#forget(peer)
      if (phase === 'bridging') giveUp(peer)
    } else if (mayRedial && isHeard && check.heardMs >= this.#patienceMs(peer, check, isOver)) {
      check.phase = hasCopies ? 'bridging' : 'redialling'
      redial(peer, now, phase === 'redialled' && isOver)
    } else {
      if (!isOver) ping(peer, 'copy')
      if (isOver || (phase === 'waiting' && !(hasCopies && isHeard))) ping(peer, 'datagram')
      const isPingDue = ++check.intervals % pingIntervals === 0 || isOver
      if (isPingDue && isOpen(peer)) ping(peer, 'link')
      if (isPingDue && hasCopies && isHeard && !isOver) this.#pingVoters(check, now)
    }
  }

  /** Their answers let the copies go on. Most links recover before that matters. */
  #pingVoters({ heardSince }: Check, now: Instant): void {
    const { voters, isOpen, ping } = this.#options
    if (now - (heardSince ?? now) < (redialShare * this.#periodMs) / 2) return
    if (now < this.#votersPingedAt + (pingIntervals / 2) * this.#intervalMs) return
    this.#votersPingedAt = now
    for (const voter of voters()) if (isOpen(voter) && !this.#checks.has(voter)) ping(voter, 'link')
  }

  /** Without copies a session does wait for the link, and an outage has left it no time. */
  #patienceMs(peer: PeerId, check: Check, isOver: boolean): number {
    const { timing, takesCopies, isRelayed } = this.#options
    const { since, heardSince = since, hasCopies, phase } = check
    // Only copies show whether the link back is at fault. Without them, about a minute passes.
    if (phase === 'redialled' && (isOver || !hasCopies)) return repeatShare * this.#periodMs
    // Nothing waits for the link, and a redial would drop the application's messages in it.
    if (isRelayed(peer)) return this.#periodMs
    if (hasCopies) return redialShare * this.#periodMs
    const wasOutage = heardSince - since >= 2 * this.#intervalMs
    if (!wasOutage) return uncopiedShare * Math.min(timing.sessionTimeoutMs, this.#periodMs)
    // The peer sends a copy in each interval.
    return takesCopies(peer) ? 3 * this.#intervalMs : 0
  }
}
