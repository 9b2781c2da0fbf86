/** Tells the leader whether this peer is here to stay, so that it gives votes to the right ones. */
import { type Instant, isDue, safetyPeriodOf } from '@quorate/kernel'
import type { Component } from '../routing/component.ts'
import type { ClusterParts } from '../routing/parts.ts'

/** A peer without `bootstrap` counts as a replica after six safety periods. Its vote must have moved by then. */
const stayedPeriods = 5.5

/** `isReplica`: whether its options already show that it is no script. */
export function tenureTags(
  { timing, localStatus, context }: ClusterParts,
  isReplica: boolean,
): Component {
  let joinedAt: Instant | undefined
  // The timing can change later. A peer that catches up may even see its session before the current timing.
  const stayedAt = (): Instant | undefined =>
    joinedAt === undefined ? undefined : joinedAt + stayedPeriods * safetyPeriodOf(timing)
  const update = (changes: Partial<typeof localStatus>): void => {
    Object.assign(localStatus, changes)
    context.statusChanged()
  }
  return {
    // A drain is final, but the application may take its time before it stops the peer.
    onInput(input) {
      const hasDrained = input.type === 'draining' && !input.isDraining
      if (hasDrained || input.type === 'leave') update({ isStopping: true })
    },
    onState(effect, now) {
      if (isReplica || localStatus.hasStayed || effect.type !== 'session') return
      if (effect.status === 'opened') joinedAt ??= now
    },
    work(now) {
      if (!isDue(stayedAt(), now)) return
      joinedAt = undefined
      update({ hasStayed: true })
    },
    deadline: stayedAt,
  }
}
