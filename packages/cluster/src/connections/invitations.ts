/**
 * Lets the leader of a large group set the pace of its handshakes, and tells the election which learners
 * get heartbeats. If thirty joiners dialled at once, all their handshakes would time out halfway. So
 * they wait, and the leader invites them: it dials a few at a time, and each dials back when a
 * heartbeat arrives. A new leader does the same, because a learner may have no link to it yet.
 */
import { type Instant, isDue, type PeerId } from '@quorate/kernel'
import type { Member } from '@quorate/membership'
import type { Component } from '../routing/component.ts'
import type { ClusterParts } from '../routing/parts.ts'
import { decodeTags } from '../wire/tags.ts'

export function invitations(parts: ClusterParts): Component {
  const { election, state, connections, load, localStatus, timing, context } = parts
  let endsAt: Instant | undefined
  const announce = (learners: readonly PeerId[], opened?: PeerId): void => {
    const linked = localStatus.invited.filter((peer) => peer === opened || connections.isOpen(peer))
    context.to('election', { type: 'learners', learners: [...learners, ...linked] })
  }
  const isLearner = (member: Member): boolean =>
    member.status === 'alive' &&
    decodeTags(member.tags).clusterId === localStatus.clusterId &&
    state.configuration?.voters.includes(member.id) === false &&
    localStatus.canLinkTo(member)
  return {
    onState(effect) {
      if (effect.type === 'learners') announce(effect.learners)
    },
    onElection(effects, now) {
      const isElected = effects.some((one) => one.type === 'role' && one.role === 'leader')
      if (!isElected || !load.isLarge) return
      endsAt = now + timing.sessionTimeoutMs
      context.statusChanged()
    },
    onStatus(members, now) {
      const isLeading = election.role === 'leader'
      if (isLeading && load.isJoining) endsAt = now + timing.sessionTimeoutMs
      if (!isLeading || isDue(endsAt, now)) endsAt = undefined
      if (endsAt === undefined && localStatus.invited.length === 0) return
      const registered = new Set(localStatus.learners)
      const waiting = members.filter((member) => !registered.has(member.id) && isLearner(member))
      localStatus.invited = endsAt === undefined ? [] : waiting.map(({ id }) => id)
      announce(localStatus.learners)
    },
    onInput(input) {
      if (input.type === 'link-opened' && localStatus.invited.includes(input.peer))
        announce(localStatus.learners, input.peer)
    },
    work(now) {
      if (isDue(endsAt, now)) context.statusChanged()
    },
    deadline: () => endsAt,
  }
}
