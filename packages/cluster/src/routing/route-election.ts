/** Routes the effects of the election. */
import { type ElectionEffect, encodeElectionMessage, termSpokenIn } from '@quorate/election'
import { type Term, unreachable, voteValue } from '@quorate/kernel'
import { valueRecord } from './persistence.ts'
import type { StepContext } from './step-context.ts'

/** `withholds`: whether a change of leader is not to be reported to the application yet. */
export function routeElection(
  context: StepContext,
  effects: readonly ElectionEffect[],
  durableTerm: Term,
  withholds: (notice: Extract<ElectionEffect, { type: 'leader' }>) => boolean,
): void {
  for (const effect of effects) {
    switch (effect.type) {
      case 'send': {
        const message = encodeElectionMessage(effect.message)
        const term = termSpokenIn(effect.message)
        context.send(effect.to, { kind: 'election', message }, term, durableTerm)
        break
      }
      case 'persist':
        context.persist('election', effect.token, [valueRecord(voteValue, effect.bytes)])
        break
      case 'role':
        context.to('state', effect)
        context.push({ type: 'role', role: effect.role, term: effect.term })
        break
      case 'leader':
        context.to('state', effect)
        if (!withholds(effect)) context.push(effect)
        break
      case 'quiesce':
      case 'voted':
      case 'confirmed':
      case 'unconfirmed':
        context.to('state', effect)
        break
      case 'transfer':
      case 'election-timeout':
      case 'mark':
        context.push(effect)
        break
      default:
        unreachable(effect)
    }
  }
  context.release(durableTerm)
}
