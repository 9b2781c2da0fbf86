/** Routes the effects of membership. */
import { type Instant, unreachable } from '@quorate/kernel'
import type { MembershipEffect } from '@quorate/membership'
import type { Connections } from '../connections/connections.ts'
import { identityError } from '../settings.ts'
import type { StepContext } from './step-context.ts'

export function routeMembership(
  context: StepContext,
  effect: MembershipEffect,
  connections: Pick<Connections, 'isOpen' | 'demand'>,
  now: Instant,
): void {
  switch (effect.type) {
    case 'datagram':
    case 'member':
    case 'mark':
      return context.push(effect)
    case 'stream':
      context.sendMembership(effect.to, effect.bytes, connections.isOpen(effect.to))
      return connections.demand(effect.to, now)
    case 'dropped':
      return context.mark(`datagram-dropped-${effect.reason}`)
    case 'cloned':
      return context.push({ type: 'fatal', error: identityError(effect.address) })
    case 'left':
      // `Cluster` reports it only if a shutdown is waiting for it.
      return
    default:
      return unreachable(effect)
  }
}
