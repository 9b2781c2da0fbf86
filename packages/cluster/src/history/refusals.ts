/** Remembers which peers this one refuses because a disk went back in time, for its report. */
import { forgetOldest, type Instant, type PeerId, safetyPeriodOf } from '@quorate/kernel'
import { isGone } from '../members/is-gone.ts'
import type { Component } from '../routing/component.ts'
import type { Inbound } from '../routing/inbox.ts'
import type { ClusterParts } from '../routing/parts.ts'
import { maxItems, type ReportedRefusal } from '../wire/report.ts'
import type { HistoryExchange } from './history-exchange.ts'

/** For how many safety periods a silent peer without a vote is reported. It may be gone for good. */
const reportedPeriods = 6

interface Refused extends ReportedRefusal {
  readonly address: string | undefined
  /** This peer's cluster at the time. */
  readonly cluster: string | undefined
  readonly firstAt: Instant
  readonly lastAt: Instant
}

export class Refusals implements Component {
  readonly #parts: ClusterParts
  readonly #histories: Pick<HistoryExchange, 'contradicts'>
  readonly #refused = new Map<PeerId, Refused>()

  constructor(parts: ClusterParts, histories: Pick<HistoryExchange, 'contradicts'>) {
    this.#parts = parts
    this.#histories = histories
  }

  onMessage(peer: PeerId, { type }: Inbound, now: Instant): void {
    if (type === 'new-boot' && this.#refused.get(peer)?.reason === 'earlier-start')
      this.#refused.delete(peer)
    if (type !== 'history' && type !== 'earlier-boot') return
    const contradicts = this.#histories.contradicts(peer)
    if (!contradicts && type === 'history') return
    const { membership, localStatus } = this.#parts
    const known = this.#refused.get(peer)
    const { name = peer.slice(-6), address } = membership.get(peer) ?? known ?? {}
    const reason = contradicts ? 'other-history' : 'earlier-start'
    const firstAt = known && this.#lasts(known, now) ? known.firstAt : now
    const cluster = localStatus.clusterId
    this.#refused.set(peer, { peer, name, address, reason, cluster, firstAt, lastAt: now })
    forgetOldest(this.#refused, maxItems)
  }

  list(now: Instant): ReportedRefusal[] {
    const { timing } = this.#parts
    // Frames that were under way when their sender restarted are refused too, but only for a moment.
    const isCertain = ({ reason, firstAt, lastAt }: Refused) =>
      reason === 'other-history' || lastAt - firstAt >= timing.probeIntervalMs
    return [...this.#refused.values()]
      .filter((one) => isCertain(one) && this.#lasts(one, now) && !this.#isReplaced(one))
      .map(({ peer, name, reason }) => ({ peer, name, reason }))
  }

  #lasts({ peer, reason, cluster, lastAt }: Refused, now: Instant): boolean {
    const { timing, state, localStatus } = this.#parts
    const periods = (now - lastAt) / safetyPeriodOf(timing)
    if (cluster !== localStatus.clusterId) return false
    if (reason === 'earlier-start') return periods < 1
    // A peer that contradicts the leader stops, and its supervisor may wait for minutes.
    const isVoter = state.configuration?.voters.includes(peer) === true
    return this.#histories.contradicts(peer) && (isVoter || periods < reportedPeriods)
  }

  /** Whether the refused peer has ended, and runs again on an empty directory. */
  #isReplaced({ peer, name, address }: Refused): boolean {
    const live = this.#parts.membership.members().filter((member) => !isGone(member))
    const there = live.filter((member) => member.name === name || member.address === address)
    return there.length > 0 && there.every(({ id }) => id !== peer)
  }
}
