/**
 * The voter's side of lifelines. It offers a token to each peer that asks, and accepts the pair if
 * both ends see the same addresses and ports. A FIN on the drained line with a reset on the other is
 * the signature of the holder's end. A firewall or proxy cannot tell the lines apart, and ends both
 * alike. After anything but the signature the voter drops the pair, and the holder asks again.
 * Two such devices can each end one idle line, so the signature counts only once the holder's side
 * has closed the voter's link too.
 *
 * A holder can ask for a trial of the path: it resets a third connection, and the voter accepts the pair
 * only if that reset arrives. The trial has its own token, so its end is never part of a signature.
 */
import {
  type Address,
  earliest,
  type Instant,
  isDue,
  type LifelineInput,
  type Lifelines,
  majority,
  never,
  type PeerId,
} from '@quorate/kernel'
import type { Member } from '@quorate/membership'
import type { ClusterInput } from '../contract/cluster.ts'
import type { Component } from '../routing/component.ts'
import type { Inbound, Inbox } from '../routing/inbox.ts'
import type { ClusterParts } from '../routing/parts.ts'
import type { AskLifelines, LifelinePair } from '../wire/generated/admin.js'
import type { EndedRuns } from './ended-runs.ts'

/** The two lines must end within this time of each other. */
const signatureMs = 100

/** The link must close within this time of the signature. A lost FIN is sent again after 200 ms. */
const linkMs = 1_000

/** A pair that is not confirmed within this time is dropped. The holder's main thread may be busy. */
const confirmMs = 30_000

/** The holder resets its trial before it confirms the pair. The reset may arrive this much later. */
export const trialMs = 1_000

/** Each pair takes two of the listener's 4,096 connections. */
export const maxPairs = 1_024

/** A voter has a step for each heartbeat, so a gap of this length, and of four heartbeats, is a stall. */
const minStallMs = 500

interface Pair {
  readonly peer: PeerId
  readonly boot: number
  readonly token: string
  readonly lines: string[]
  /** Where the offer went. A clone at another address can have the same boot counter. */
  address?: Address | undefined
  readonly trialToken: string | undefined
  trial: 'open' | 'passed' | 'failed'
  /** The confirmation, while it waits for the end of the trial. */
  claimed?: LifelinePair | undefined
  confirmed?: LifelinePair
  /** The line that has ended as the signature demands. */
  ended?: string
  /** Whether both have. */
  isSigned?: boolean
  /** When the other side closed the latest link to the holder. */
  linkEndedAt?: Instant
}

export interface WatcherOptions extends ClusterParts {
  readonly inbox: Pick<Inbox, 'bootOf'>
  readonly newToken: Lifelines['newToken']
  readonly endedRuns: Pick<EndedRuns, 'add'>
}

export class LifelineWatcher implements Component {
  readonly #parts: WatcherOptions
  readonly #byPeer = new Map<PeerId, Pair>()
  readonly #byToken = new Map<string, Pair>()
  readonly #byTrial = new Map<string, Pair>()
  readonly #expiries = new Map<Pair, Instant>()
  /** The numbers of the requests whose offer waits for a link to the holder. */
  readonly #unanswered = new Map<Pair, number>()
  #steppedAt: Instant = Number.POSITIVE_INFINITY
  #blindUntil: Instant = Number.NEGATIVE_INFINITY
  #wakeAt: Instant | undefined

  constructor(parts: WatcherOptions) {
    this.#parts = parts
  }

  /** After a stall, two endings that were minutes apart are read together, so they prove nothing. */
  begin(now: Instant): void {
    if (now - this.#steppedAt > this.#stallMs) this.#blindUntil = now + minStallMs
    this.#steppedAt = now
  }

  onInput(input: ClusterInput, now: Instant): void {
    if (input.type === 'lifeline') this.#onLine(input, now)
    else if (input.type === 'resumed') this.#blindUntil = now + minStallMs
    else if (input.type === 'moved') this.#dropAll()
    else if (input.type === 'link-opened') this.#onLink(input.peer, false, now)
    else if (input.type === 'link-closed') this.#onLink(input.peer, input.by === 'remote', now)
  }

  onMessage(from: PeerId, inbound: Inbound, now: Instant): void {
    if (inbound.type === 'new-boot') this.#drop(this.#byPeer.get(from))
    if (inbound.type !== 'admin') return
    const { askLifelines, lifelinePair } = inbound.message
    if (askLifelines !== undefined) this.#onRequest(from, askLifelines, now)
    if (lifelinePair !== undefined) this.#onConfirmation(from, lifelinePair, now)
  }

  onMember({ id }: Member): void {
    const pair = this.#byPeer.get(id)
    if (pair !== undefined && !this.#isLatestRun(pair)) this.#drop(pair)
  }

  work(now: Instant): void {
    const { connections, membership } = this.#parts
    if (!this.#isVoter) this.#dropAll()
    for (const [pair, at] of this.#expiries) {
      if (at > now) continue
      if (pair.claimed === undefined) this.#drop(pair)
      else this.#endTrial(pair, 'failed', now)
    }
    this.#keepAwake(now)
    for (const [pair, number] of this.#unanswered) {
      if (!connections.isDirect(pair.peer)) continue
      this.#unanswered.delete(pair)
      pair.address = membership.get(pair.peer)?.address
      connections.sendAdminDirectly(
        pair.peer,
        { lifelineOffer: { number, token: pair.token, trialToken: pair.trialToken ?? '' } },
        now,
      )
    }
  }

  deadline(): Instant | undefined {
    let first = this.#wakeAt
    for (const at of this.#expiries.values()) first = earliest(first, at)
    return first
  }

  get #isVoter(): boolean {
    return this.#parts.state.configuration?.voters.includes(this.#parts.id) === true
  }

  /** Whether the lifelines of the remaining voters suffice for the failover. */
  #hasMajorityWithout(peer: PeerId): boolean {
    const { id, state, connections } = this.#parts
    const { voters = [] } = state.configuration ?? {}
    const remains = (voter: PeerId) =>
      voter === id || (voter !== peer && connections.isDirect(voter))
    return voters.filter(remains).length >= majority(voters.length)
  }

  get #stallMs(): number {
    return Math.max(minStallMs, 4 * this.#parts.timing.heartbeatMs)
  }

  /**
   * A leader that frees a large heap stops its heartbeats long before its lines end. If probes are rare
   * too, the voter needs steps of its own, or it would take that silence for a stall.
   */
  #keepAwake(now: Instant): void {
    const everyMs = this.#stallMs / 2
    const isNeeded = this.#byPeer.size > 0 && this.#parts.timing.probeIntervalMs > everyMs
    if (!isNeeded) this.#wakeAt = undefined
    else if (isDue(this.#wakeAt ?? now, now)) this.#wakeAt = now + everyMs
  }

  /** The offer tells the holder that its earlier pair is dropped, so that it may close those lines. */
  #onRequest(peer: PeerId, { number, wantsTrial }: AskLifelines, now: Instant): void {
    const { context, connections, membership, inbox, newToken } = this.#parts
    this.#drop(this.#byPeer.get(peer))
    if (!this.#isVoter || this.#byPeer.size >= maxPairs) return
    const [token, trialToken] = [newToken(), wantsTrial ? newToken() : undefined]
    const trial = wantsTrial ? 'open' : 'passed'
    const pair: Pair = { peer, boot: inbox.bootOf(peer), token, lines: [], trialToken, trial }
    this.#byPeer.set(peer, pair)
    this.#byToken.set(pair.token, pair)
    this.#expiries.set(pair, now + confirmMs)
    this.#unanswered.set(pair, number)
    if (trialToken !== undefined) this.#byTrial.set(trialToken, pair)
    const holder = membership.get(peer)?.address
    for (const token of [pair.token, trialToken]) {
      if (token) context.push({ type: 'lifelines', action: { type: 'watch', token, holder } })
    }
    if (!connections.isDirect(peer)) connections.demand(peer, 'upkeep', now)
  }

  #onConfirmation(peer: PeerId, claimed: LifelinePair, now: Instant): void {
    const pair = this.#byPeer.get(peer)
    if (pair?.token !== claimed.token || (pair.confirmed ?? pair.claimed) !== undefined) return
    pair.claimed = claimed
    this.#expiries.set(pair, now + trialMs)
    this.#judge(pair, now)
  }

  #endTrial(pair: Pair, outcome: 'passed' | 'failed', now: Instant): void {
    pair.trial = outcome
    this.#dropTrial(pair)
    this.#judge(pair, now)
  }

  #judge(pair: Pair, now: Instant): void {
    const { peer, token, lines, trial, claimed } = pair
    if (claimed === undefined) return
    const { drained, unread } = claimed
    const isSame = drained !== unread && lines.includes(drained) && lines.includes(unread)
    if (isSame && trial === 'open') return
    const isAccepted = isSame && trial === 'passed'
    const lifelineVerdict = { token, isAccepted, hasFailedTrial: isSame && !isAccepted }
    this.#parts.connections.sendAdmin(peer, { lifelineVerdict }, now)
    if (!isAccepted) return this.#drop(pair)
    pair.claimed = undefined
    pair.confirmed = claimed
    this.#expiries.delete(pair)
  }

  #onLine(input: LifelineInput, now: Instant): void {
    const tried = this.#byTrial.get(input.token)
    if (tried !== undefined && input.event !== 'accepted') {
      return this.#endTrial(tried, input.event === 'reset' ? 'passed' : 'failed', now)
    }
    const pair = this.#byToken.get(input.token)
    if (pair === undefined || !('line' in input)) return
    const { event, line } = input
    if (event === 'accepted') return void pair.lines.push(line)
    const { confirmed } = pair
    const isExpected =
      (event === 'closed' && line === confirmed?.drained) ||
      (event === 'reset' && line === confirmed?.unread)
    if (!isExpected || !this.#isInTime(pair, now) || line === pair.ended) return this.#drop(pair)
    if (pair.ended === undefined) {
      pair.ended = line
      if (this.#hasMajorityWithout(pair.peer))
        this.#parts.connections.links.postponeCheck(pair.peer, now)
      return void this.#expiries.set(pair, now + signatureMs)
    }
    if (now <= (pair.linkEndedAt ?? never) + linkMs) return this.#report(pair, now)
    pair.isSigned = true
    this.#expiries.set(pair, now + linkMs)
  }

  #onLink(peer: PeerId, isEnded: boolean, now: Instant): void {
    const pair = this.#byPeer.get(peer)
    if (pair === undefined) return
    pair.linkEndedAt = isEnded ? now : never
    if (pair.isSigned !== true) return
    if (isEnded && this.#isInTime(pair, now)) this.#report(pair, now)
    else this.#drop(pair)
  }

  #isInTime(pair: Pair, now: Instant): boolean {
    return now >= this.#blindUntil && now <= (this.#expiries.get(pair) ?? now)
  }

  #report(pair: Pair, now: Instant): void {
    const nonce = this.#isLatestRun(pair) ? pair.confirmed?.nonce : undefined
    if (nonce !== undefined) this.#parts.endedRuns.add(pair.peer, nonce, now)
    this.#drop(pair)
  }

  #isLatestRun({ peer, boot, address }: Pair): boolean {
    const { connections, membership } = this.#parts
    const hasMoved = address !== undefined && address !== membership.get(peer)?.address
    return !hasMoved && connections.links.latestBootOf(peer) === boot
  }

  #dropAll(): void {
    for (const pair of this.#byPeer.values()) this.#drop(pair)
  }

  #drop(pair: Pair | undefined): void {
    if (pair === undefined) return
    this.#byPeer.delete(pair.peer)
    this.#byToken.delete(pair.token)
    this.#expiries.delete(pair)
    this.#unanswered.delete(pair)
    this.#parts.context.push({ type: 'lifelines', action: { type: 'drop', token: pair.token } })
    this.#dropTrial(pair)
  }

  #dropTrial({ trialToken: token }: Pair): void {
    if (token === undefined || !this.#byTrial.delete(token)) return
    this.#parts.context.push({ type: 'lifelines', action: { type: 'drop', token } })
  }
}
