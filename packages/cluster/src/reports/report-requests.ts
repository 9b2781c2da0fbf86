/**
 * Asks every live member for its report. It needs no leader and no log. A request is repeated until
 * the member answers or the time is up.
 */
import { earliest, type Instant, type PeerId, RepeatedRequests } from '@quorate/kernel'
import type { Member } from '@quorate/membership'
import type { ClusterInput } from '../contract/cluster.ts'
import { isGone } from '../members/is-gone.ts'
import type { Component } from '../routing/component.ts'
import type { Inbound } from '../routing/inbox.ts'
import type { ClusterParts } from '../routing/parts.ts'
import type { ReportReply } from '../wire/generated/admin.js'
import { decodeReport, type PeerReport, type Report } from '../wire/report.ts'

const askEveryMs = 100

interface Request {
  readonly startedAt: Instant
  readonly until: Instant
  readonly probesLinks: boolean
  readonly isPassive: boolean
  readonly hashIndex: number | undefined
  readonly outcomes: Map<PeerId, PeerReport>
  readonly awaited: Set<PeerId>
}

export class ReportRequests implements Component {
  readonly #parts: ClusterParts
  readonly #ownReport: (probesLinks: boolean, now: Instant) => Report
  readonly #wallMs: () => number
  readonly #requests = new RepeatedRequests<number, Request>()

  constructor(
    parts: ClusterParts,
    ownReport: (probesLinks: boolean, now: Instant) => Report,
    wallMs: () => number,
  ) {
    this.#parts = parts
    this.#ownReport = ownReport
    this.#wallMs = wallMs
  }

  onInput(input: ClusterInput, now: Instant): void {
    if (input.type === 'withdraw-request') this.#requests.delete(input.id)
    if (input.type !== 'ask-reports') return
    const { id, timeoutMs, probesLinks, only, hashIndex, isPassive = false } = input
    const { connections } = this.#parts
    const isWanted = (member: Member) => !isGone(member) && member.id === (only ?? member.id)
    const members = this.#parts.membership.members().filter(isWanted)
    const outcomes = new Map(members.map((one) => [one.id, this.#unasked(one, probesLinks, now)]))
    const asked = members.filter((one) => one.id !== this.#parts.id)
    const reached = asked.filter((one) => !isPassive || connections.isDirect(one.id))
    const awaited = new Set(reached.map((one) => one.id))
    const times = { startedAt: now, until: now + timeoutMs }
    this.#requests.add(id, { ...times, probesLinks, isPassive, hashIndex, outcomes, awaited })
    for (const peer of isPassive ? awaited : [])
      connections.sendAdminDirectly(peer, { askReport: { askedAt: now, probesLinks } }, now)
  }

  onMessage(from: PeerId, inbound: Inbound, now: Instant): void {
    const reply = inbound.type === 'admin' ? inbound.message.reportReply : undefined
    if (reply === undefined) return
    for (const { startedAt, outcomes, awaited } of this.#requests.values()) {
      const peer = outcomes.get(from)?.peer
      const isFresh = reply.askedAt >= startedAt && reply.askedAt <= now
      if (peer === undefined || !isFresh || !awaited.delete(from)) continue
      outcomes.set(from, this.#read(peer, reply, now))
    }
  }

  onMember(member: Member): void {
    if (isGone(member)) for (const { awaited } of this.#requests.values()) awaited.delete(member.id)
  }

  dueAt(): Instant | undefined {
    return earliest(...[...this.#requests.values()].map(({ until }) => until))
  }

  deadline(): Instant | undefined {
    return this.#requests.deadline()
  }

  work(now: Instant): void {
    if (this.#requests.size === 0) return
    const { context, connections } = this.#parts
    for (const [id, { until, outcomes, awaited }] of this.#requests) {
      if (awaited.size > 0 && now < until) continue
      this.#requests.delete(id)
      context.push({ type: 'reports-answer', id, reports: [...outcomes.values()] })
    }
    // One message serves all requests that wait for a peer.
    const due = this.#requests
      .takeDue(now, askEveryMs)
      .flatMap(([, request]) => (request.isPassive ? [] : [request]))
    const { hashIndex } = [...this.#requests.values()].find((one) => one.hashIndex) ?? {}
    const probesLinks = due.some((one) => one.probesLinks)
    const askReport = { askedAt: now, probesLinks, ...(hashIndex && { hashIndex }) }
    for (const peer of new Set(due.flatMap(({ awaited }) => [...awaited]))) {
      connections.sendAdmin(peer, { askReport }, now)
    }
  }

  /** The outcome for a member unless it answers. */
  #unasked(member: Member, probesLinks: boolean, now: Instant): PeerReport {
    const peer = { id: member.id, name: member.name, address: member.address }
    if (peer.id === this.#parts.id) {
      return { peer, report: this.#ownReport(probesLinks, now), roundTripMs: 0, clockOffsetMs: 0 }
    }
    return { peer, report: undefined, reason: 'no-answer' }
  }

  /** A peer that has deferred its log gets no heartbeats, so the leader's own report stands for one. */
  #noteLeader(from: PeerId, { role, term, clusterId }: Report): void {
    const { state, localStatus, context } = this.#parts
    const isOurLeader = role === 'leader' && clusterId === localStatus.clusterId
    if (!state.isLogDeferred || !isOurLeader) return
    context.to('election', { type: 'observe', from, term, leads: true })
  }

  #read(peer: PeerReport['peer'], reply: ReportReply, now: Instant): PeerReport {
    const report = decodeReport(reply.report)
    if (report === undefined) {
      this.#parts.context.mark('message-unreadable')
      return { peer, report, reason: 'unreadable' }
    }
    this.#noteLeader(peer.id, report)
    const roundTripMs = now - reply.askedAt
    const clockOffsetMs = report.wallMs - (this.#wallMs() - roundTripMs / 2)
    return { peer, report, roundTripMs, clockOffsetMs, ...(reply.keys && { keys: reply.keys }) }
  }
}
