/**
 * Tells the election which learners get heartbeats. In a large group, a learner links to the other
 * voters only some time after it has joined, so a new leader may not know it. Such a leader invites
 * every peer with a session: it dials a few at a time, and each dials back when a heartbeat arrives.
 * Otherwise all learners would dial all voters at once, in search of the leader.
 */
import { type Instant, isDue, type PeerId } from '@quorate/kernel'
import type { Component } from '../routing/component.ts'
import type { ClusterParts } from '../routing/parts.ts'

export function invitations(parts: ClusterParts): Component {
  const { id, state, membership, load, localStatus, timing, context } = parts
  let endsAt: Instant | undefined
  const announce = (registered: readonly PeerId[], invited: readonly PeerId[]): void => {
    localStatus.invited = invited.filter((peer) => !registered.includes(peer))
    context.to('election', { type: 'learners', learners: [...registered, ...localStatus.invited] })
    context.statusChanged()
  }
  const isLearner = (peer: PeerId): boolean =>
    membership.get(peer)?.status === 'alive' && !state.configuration?.voters.includes(peer)
  return {
    onState(effect) {
      if (effect.type === 'learners') announce(effect.learners, localStatus.invited)
    },
    onElection(effects, now) {
      const isElected = effects.some((one) => one.type === 'role' && one.role === 'leader')
      if (!isElected || !load.isLarge) return
      const holders = Array.from(state.sessions.alive(), (session) => session.id.peer)
      announce(
        localStatus.learners,
        holders.filter((peer) => peer !== id && isLearner(peer)),
      )
      endsAt = now + timing.sessionTimeoutMs
    },
    work(now) {
      if (!isDue(endsAt, now)) return
      endsAt = undefined
      if (localStatus.invited.length > 0) announce(localStatus.learners, [])
    },
    deadline: () => endsAt,
  }
}
