/** Tells the leader whether this peer is here to stay, so that it gives votes to the right ones. */
import { earliest, type Instant, isDue, safetyPeriodOf } from '@quorate/kernel'
import type { Component } from '../routing/component.ts'
import type { ClusterParts } from '../routing/parts.ts'

/** A peer without `bootstrap` counts as a replica after six safety periods. Its vote must have moved by then. */
const stayedPeriods = 5.5

/** `isReplica`: whether its options already show that it is no script. `movesVotes`: its tag of that name. */
export function tenureTags(
  { timing, localStatus, context }: ClusterParts,
  { isReplica, movesVotes }: { readonly isReplica: boolean; readonly movesVotes: boolean },
): Component {
  let stayedAt: Instant | undefined
  let drainedUntil: Instant | undefined
  let hasLeft = false
  const update = (changes: Partial<typeof localStatus>): void => {
    Object.assign(localStatus, changes)
    context.statusChanged()
  }
  return {
    onInput(input, now) {
      const hasDrained = input.type === 'draining' && !input.isDraining
      if (!movesVotes || hasLeft || !(hasDrained || input.type === 'leave')) return
      // The application may close its other resources between the drain and the stop.
      drainedUntil = hasDrained ? now + safetyPeriodOf(timing) : undefined
      hasLeft = !hasDrained
      update({ isStopping: true })
    },
    onState(effect, now) {
      if (isReplica || localStatus.hasStayed || effect.type !== 'session') return
      if (effect.status === 'opened') stayedAt ??= now + stayedPeriods * safetyPeriodOf(timing)
    },
    work(now) {
      if (isDue(stayedAt, now)) {
        stayedAt = undefined
        update({ hasStayed: true })
      }
      if (isDue(drainedUntil, now)) {
        drainedUntil = undefined
        update({ isStopping: false })
      }
    },
    deadline: () => earliest(stayedAt, drainedUntil),
  }
}
