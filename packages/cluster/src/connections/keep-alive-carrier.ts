/**
 * Lets keep-alives and their acknowledgements share frames with heartbeats, so that they cost no
 * packet and no wake-up of their own. It tells replicated state when the election sends a heartbeat
 * or acknowledges one. What replicated state then sends leaves in the same frame.
 */
import type { ElectionEffect } from '@quorate/election'
import type { Component } from '../routing/component.ts'
import type { ClusterParts } from '../routing/parts.ts'

export function keepAliveCarrier({ state, context }: ClusterParts): Component {
  return {
    routine: ['onElection'],
    onElection(effects, now) {
      if (!effects.some(isHeartbeatOrAck) || !state.awaitsHeartbeat(now)) return
      context.to('state', { type: 'heartbeat' })
    },
  }
}

function isHeartbeatOrAck(effect: ElectionEffect): boolean {
  if (effect.type !== 'send') return false
  return effect.message.type === 'beat' || effect.message.type === 'beat-ack'
}
