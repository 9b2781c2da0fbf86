/**
 * Tells joiners through gossip that this peer leads and misses no voter; see `LeaderFirst`. A new
 * tag is work for every member, so it waits until a failover or a wave of joins is over.
 */
import { type Instant, isDue, safetyPeriodOf } from '@quorate/kernel'
import type { Component } from '../routing/component.ts'
import type { ClusterParts } from '../routing/parts.ts'
import { missingVoters } from './missing-voters.ts'

export function leaderTag(parts: ClusterParts): Component {
  const { election, state, load, timing, localStatus, context } = parts
  let setAt: Instant | undefined
  let taggedTerm: number | undefined
  return {
    work(now) {
      const isSteady =
        election.leaderLease !== undefined &&
        (state.configuration?.voters.length ?? 0) > 1 &&
        missingVoters(parts).length === 0
      const isPending = isSteady && !localStatus.isSteadyLeader && !load.hasUrgentWork
      // An overloaded voter is missed again and again.
      const waitMs =
        election.term === taggedTerm ? safetyPeriodOf(timing) : timing.electionTimeoutMs
      setAt = isPending ? (setAt ?? now + waitMs) : undefined
      if (localStatus.isSteadyLeader ? isSteady : !isDue(setAt, now)) return
      if (isSteady) taggedTerm = election.term
      localStatus.isSteadyLeader = isSteady
      context.statusChanged()
    },
    // Each heartbeat is a step of the leader.
    dueAt: () => setAt,
  }
}
