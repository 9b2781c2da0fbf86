/**
 * Has membership test the paths whose silence endangers a session: the leader's path to a silent
 * peer, and all paths of a peer that has lost its leader. TCP doubles its wait after each loss, so a
 * link can stay silent twice as long as the network. `Connections` redials it when its path returns.
 */
import { type Instant, isDue, type PeerId } from '@quorate/kernel'
import type { Component } from '../routing/component.ts'
import type { ClusterParts } from '../routing/parts.ts'

export function pathWatch(parts: ClusterParts): Component {
  const { timing, election, connections, context } = parts
  let leader: PeerId | undefined
  let checkAt: Instant | undefined
  let tested: readonly PeerId[] = []
  return {
    work(now) {
      const { beatMs, stickinessMs, sessionTimeoutMs } = timing
      // After a shorter silence, TCP recovers in time without the cost of a handshake.
      const minSilentMs = Math.max(stickinessMs, sessionTimeoutMs / 4)
      const lease = election.leaderLease
      if (election.leader !== leader) {
        // A crash explains the silence, and a slow election must not get more work.
        const hasCrashed =
          leader !== undefined && parts.load.isLarge && connections.hasEnded(leader)
        leader = election.leader
        tested = []
        const isFollowing = leader !== undefined && lease === undefined
        checkAt =
          isFollowing || (hasCrashed && lease === undefined)
            ? undefined
            : now + Math.max(beatMs, minSilentMs - stickinessMs)
      }
      if (!isDue(checkAt, now)) return
      checkAt = lease && now + beatMs
      const isSilent = (peer: PeerId) => !lease || lease.silentMs(peer, now) >= minSilentMs
      const silent = [...connections.wanted].filter(isSilent)
      for (const peer of silent.filter((one) => !tested.includes(one))) {
        context.to('membership', { type: 'test-path', peer, forMs: sessionTimeoutMs - minSilentMs })
      }
      tested = silent
    },
    dueAt: () => checkAt,
    // Each heartbeat is a step of the leader.
    deadline: () => (leader === undefined ? checkAt : undefined),
  }
}
