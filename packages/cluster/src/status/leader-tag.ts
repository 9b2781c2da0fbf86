/**
 * Tells joiners through gossip that this peer leads and misses no voter; see `LeaderFirst`. A new
 * tag is work for every member, so it waits until a failover or a wave of joins is over.
 */
import { type Instant, isDue } from '@quorate/kernel'
import { missingVoters } from '../health/missing-voters.ts'
import type { Component } from '../routing/component.ts'
import type { ClusterParts } from '../routing/parts.ts'

export function leaderTag(parts: ClusterParts): Component {
  const { election, state, load, timing, localStatus, context } = parts
  let setAt: Instant | undefined
  return {
    work(now) {
      const isSteady =
        election.leaderLease !== undefined &&
        (state.configuration?.voters.length ?? 0) > 1 &&
        missingVoters(parts).length === 0
      const isPending = isSteady && !localStatus.isSteadyLeader && !load.hasUrgentWork
      setAt = isPending ? (setAt ?? now + timing.stickinessMs) : undefined
      if (localStatus.isSteadyLeader ? isSteady : !isDue(setAt, now)) return
      localStatus.isSteadyLeader = isSteady
      context.statusChanged()
    },
    // Each heartbeat is a step of the leader.
    dueAt: () => setAt,
  }
}
