/** Routes the effects of bootstrapping, and the decisions of a peer that has no log yet. */
import { encodeFoundingMessage, type FoundingEffect } from '@quorate/election'
import { type Term, unreachable } from '@quorate/kernel'
import type { Adoption } from '../lifecycle/local-status.ts'
import { type BootstrapRefusal, initialVoterCount } from '../settings.ts'
import { valueRecord } from './persistence.ts'
import type { StepContext } from './step-context.ts'

/** Routes bootstrap effects. `reasonOf` turns a refusal into a message. */
export function routeBootstrap(
  context: StepContext,
  effects: readonly FoundingEffect[],
  durableTerm: Term,
  reasonOf: (refusal: BootstrapRefusal) => string,
): void {
  for (const effect of effects) {
    switch (effect.type) {
      case 'send': {
        const message = encodeFoundingMessage(effect.message)
        context.send(effect.to, { room: 'founding', message }, undefined, durableTerm)
        break
      }
      case 'persist':
        context.persist('founding', effect.token, [valueRecord('founding', effect.bytes)])
        break
      case 'founded': {
        const { id, voters, settings } = effect
        const seats = initialVoterCount(settings)
        const configuration = { foundingId: id, voters, seats, settings }
        context.to('state', { type: 'found', configuration })
        break
      }
      case 'refused':
        context.push({ type: 'refused', reason: reasonOf(effect) })
        break
      case 'mark':
        context.push(effect)
        break
      default:
        unreachable(effect)
    }
  }
}

/** Routes the join decision of a peer that has no log yet. */
export function routeAdoption(
  context: StepContext,
  { hasGivenUp, mayBootstrap, joined }: Adoption,
): void {
  if (hasGivenUp) {
    context.mark('cluster-given-up')
    context.to('election', { type: 'given-up' })
    context.to('state', { type: 'given-up' })
  }
  if (mayBootstrap || joined !== undefined) {
    context.to('founding', { type: 'withdraw', foundingId: joined })
  }
}
