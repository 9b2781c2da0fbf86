/** Gossips whether this peer has work for the leader, and warns if that work runs nowhere. */
import { type Instant, isDue, safetyPeriodOf } from '@quorate/kernel'
import { maxIdleMs } from '../autopilot/idle-leader.ts'
import type { Component } from '../routing/component.ts'
import type { ClusterParts } from '../routing/parts.ts'
import { decodeTags } from '../wire/tags.ts'
import { maxPauseMs } from './leader-work.ts'

/** `preferred` names a peer with such work whose priority is above the leader's already. */
export function strandedWarning(
  leader: string,
  preferred?: string,
): { warning: string; remedy: string } {
  return {
    warning: `the function of whileLeading runs nowhere, because the leader ${leader} has none or is draining`,
    remedy:
      preferred === undefined
        ? 'call whileLeading on every voter, or give the peers that call it a higher priority'
        : `${preferred} waits to take over, for example after crashes or for a vote; if it votes, \`quorate transfer\` moves the leadership to it now`,
  }
}

export function strandedWork(parts: ClusterParts): Component {
  const { election, membership, localStatus, timing, context } = parts
  let hasWork = false
  let since: Instant | undefined
  let warnAt: Instant | undefined
  const publish = (status: typeof localStatus.leaderWork) => {
    if (status !== localStatus.leaderWork) context.statusChanged()
    localStatus.leaderWork = status
  }
  return {
    deadline: () => warnAt,
    onInput(input) {
      if (input.type === 'leader-work') hasWork = input.status === 'active'
      else if (input.type === 'leave') hasWork = false
    },
    onElection(effects) {
      // Each leader gets the time to give way.
      if (effects.some(({ type }) => type === 'leader')) since = undefined
    },
    work(now) {
      const { leader: id = parts.id } = election
      const leader = hasWork && id !== parts.id ? membership.get(id) : undefined
      const tags = leader && decodeTags(leader.tags)
      warnAt = undefined
      if (leader === undefined || tags?.leaderWork !== 'none') {
        since = undefined
        return publish(hasWork ? 'active' : 'none')
      }
      if (localStatus.leaderWork === 'stranded') return
      since ??= now
      // A draining leader's function may still be ending.
      const endingMs = tags.declinesLeadership ? maxPauseMs : 0
      warnAt = since + endingMs + Math.max(safetyPeriodOf(timing), 2 * maxIdleMs)
      if (!isDue(warnAt, now)) return publish('active')
      warnAt = undefined
      publish('stranded')
      const self = membership.get(parts.id)
      const isPreferred = self !== undefined && decodeTags(self.tags).priority > tags.priority
      const { warning, remedy } = strandedWarning(leader.name, isPreferred ? self.name : undefined)
      context.push({ type: 'replication-warning', text: `${warning}; ${remedy}` })
    },
  }
}
