/** Routes the effects of replicated state. */
import { type Term, unreachable } from '@quorate/kernel'
import { encode, type StateEffect, speaksForTerm } from '@quorate/replicated-state'
import type { StepContext } from './step-context.ts'

export function routeState(context: StepContext, effect: StateEffect, durableTerm: Term): void {
  switch (effect.type) {
    case 'send': {
      const { to, message } = effect
      const term = speaksForTerm(message) ? message.term : undefined
      return context.send(to, { room: 'state', message: encode(message) }, term, durableTerm)
    }
    case 'publish': {
      const { message } = effect
      const part = { room: 'state', message: encode(message) } as const
      return context.send(undefined, part, message.term, durableTerm)
    }
    case 'persist':
      return context.persist('state', effect.token, effect.records)
    case 'confirm':
    case 'position':
    case 'quiesced':
    case 'learners':
      return context.to('election', effect)
    case 'configuration':
      // `Cluster` reports a configuration only after it has accepted the settings.
      return
    case 'applied':
    case 'installed':
    case 'abandoned':
    case 'session':
    case 'result':
    case 'readable':
    case 'read-refused':
    case 'seats-set':
    case 'lease':
    case 'leases-renewed':
    case 'listen':
    case 'mark':
      return context.push(effect)
    default:
      return unreachable(effect)
  }
}
