/** The components that keep `LocalStatus` current, and tell the other members about it. */

import { type Instant, safetyPeriodOf } from '@quorate/kernel'
import type { Member } from '@quorate/membership'
import type { Component } from '../routing/component.ts'
import type { ClusterParts } from '../routing/parts.ts'
import { decodeSettings } from '../settings/settings.ts'
import { SyncTime } from './sync-time.ts'

/** Decides which cluster this peer belongs to: that of its log, or else one that it can join. */
export function clusterChooser(
  { state, bootstrap, localStatus, context }: ClusterParts,
  choice?: { narrow(members: readonly Member[], now: Instant): readonly Member[] },
): Component {
  return {
    onStatus(members, now) {
      if (state.configuration !== undefined) return localStatus.configure(state.configuration)
      // A proposal that this peer has accepted may still succeed with it as a voter. If it joined
      // another cluster now, it could vote in both.
      if (bootstrap?.isBound === true) return context.toAll(localStatus.bootstrapInputs(members))
      const eligible = choice?.narrow(members, now) ?? members
      const { hasGivenUp, mayBootstrap, joined } = localStatus.adopt(eligible)
      if (hasGivenUp) {
        context.mark('cluster-given-up') // Stopped joining a cluster that is gone.
        context.to('election', { type: 'given-up' })
        context.to('state', { type: 'given-up' })
      }
      if (mayBootstrap || joined !== undefined) {
        context.to('bootstrap', { type: 'withdraw', foundingId: joined })
      }
    },
  }
}

/** Gossips this peer's status in its tags, and warns of members that it cannot work with. */
export function statusPublisher({ timing, localStatus, context }: ClusterParts): Component {
  const syncTime = new SyncTime(timing.electionTimeoutMs / 2)
  const update = (changes: Partial<typeof localStatus>): void => {
    Object.assign(localStatus, changes)
    context.statusChanged()
  }
  return {
    routine: ['onInput'],
    onInput(input, now) {
      if (input.type === 'start') context.statusChanged()
      else if (input.type === 'storage') update({ isFull: !input.hasRoom })
      else if (input.type === 'draining') update({ isDraining: input.isDraining })
      else if (input.type === 'main-blocked') update({ mainBlockedSeconds: input.seconds })
      else if (input.type === 'leave') update({ isRetiring: input.retires, isDraining: false })
      else if (input.type === 'persisted') syncTime.record(input.durationMs ?? 0, now)
      else if (input.type === 'tick') syncTime.update(now)
      if (syncTime.slowMs !== localStatus.slowSyncMs) update({ slowSyncMs: syncTime.slowMs })
    },
    onMember: () => context.statusChanged(),
    onState(effect) {
      if (effect.type === 'learners') update({ learners: effect.learners })
      else if (effect.type === 'abandoned') context.statusChanged()
    },
    onConfiguration({ settings }) {
      const agreed = decodeSettings(settings)
      // A new cluster waits this long, whatever its own options say; see `RebootstrapGuard`.
      update({ maxTimeoutMs: Math.max(agreed?.maxSessionTimeoutMs ?? 0, safetyPeriodOf(timing)) })
    },
    onStatus(members) {
      const conflict = localStatus.conflict(members)
      if (conflict !== undefined) context.push({ type: 'refused', reason: conflict })
      for (const notice of localStatus.newForeign(members)) context.push(notice)
      const tags = localStatus.tagsIfChanged()
      if (tags !== undefined) context.to('membership', { type: 'tags', tags })
    },
    deadline: () => syncTime.deadline,
  }
}
