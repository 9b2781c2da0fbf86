/** Answers other peers' requests for this peer's report. A request over the rate limit is dropped. */
import { forgetOldest, type Instant, type PeerId } from '@quorate/kernel'
import type { Component } from '../routing/component.ts'
import type { Inbound } from '../routing/inbox.ts'
import type { ClusterParts } from '../routing/parts.ts'
import { encodeReport, type Report } from '../wire/report.ts'
import type { OwnHash } from './own-hash.ts'

/** Each asking peer gets at most one answer per interval, and at most `maxAskers` get one. */
const intervalMs = 50
const maxAskers = 8

export class ReportServer implements Component {
  readonly #connections: Pick<ClusterParts['connections'], 'sendAdmin'>
  readonly #report: (probesLinks: boolean, now: Instant) => Report
  readonly #hash: OwnHash
  /** When each peer was last answered, oldest first. */
  readonly #answeredAt = new Map<PeerId, Instant>()

  constructor(
    connections: Pick<ClusterParts['connections'], 'sendAdmin'>,
    report: (probesLinks: boolean, now: Instant) => Report,
    hash: OwnHash,
  ) {
    this.#connections = connections
    this.#report = report
    this.#hash = hash
  }

  onMessage(from: PeerId, inbound: Inbound, now: Instant): void {
    const request = inbound.type === 'admin' ? inbound.message.askReport : undefined
    if (request === undefined || !this.#admits(from, now)) return
    const report = encodeReport(this.#report(request.probesLinks, now))
    const { askedAt, hashIndex } = request
    const hashed = hashIndex !== undefined && { keys: this.#hash.answer(hashIndex, now) }
    this.#connections.sendAdmin(from, { reportReply: { askedAt, report, ...hashed } }, now)
  }

  #admits(from: PeerId, now: Instant): boolean {
    const recent = [...this.#answeredAt].filter(([, at]) => now - at < intervalMs)
    if (recent.length >= maxAskers || recent.some(([peer]) => peer === from)) return false
    this.#answeredAt.delete(from)
    this.#answeredAt.set(from, now)
    forgetOldest(this.#answeredAt, maxAskers)
    return true
  }
}
