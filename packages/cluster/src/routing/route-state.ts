/** Routes the effects of replicated state. */
import { unreachable } from '@quorate/kernel'
import { encode, type StateEffect, speaksForTerm } from '@quorate/replicated-state'
import type { Verdict } from '../settings/current-settings.ts'
import type { Part } from '../wire/frame.ts'
import { copyReadsBelow } from './news.ts'
import type { ClusterParts } from './parts.ts'
import type { StepContext } from './step-context.ts'

export function routeState(
  { context, election, silence }: ClusterParts,
  effect: Exclude<StateEffect, { type: 'configuration' }>,
): void {
  const { durableTerm } = election
  switch (effect.type) {
    case 'send': {
      const { to, message } = effect
      // A learner repeats this request, so it may be dropped.
      if (message.type === 'follow' && !silence.rules.ask) return
      if (message.type === 'keep-alive-ack' && message.nextInMs !== undefined) {
        context.to('election', { type: 'answered', peer: to, nextInMs: message.nextInMs })
      }
      const term = speaksForTerm(message) ? message.term : undefined
      const part = { kind: 'state', message: encode(message), copy: copyOf(effect) } as const
      return context.send(to, part, term, durableTerm)
    }
    case 'publish': {
      const { message } = effect
      const part = { kind: 'state', message: encode(message) } as const
      return context.send(undefined, part, message.term, durableTerm)
    }
    case 'persist':
      return context.persist('state', effect.token, effect.records)
    case 'confirm':
    case 'position':
    case 'quiesced':
      return context.to('election', effect)
    case 'applied':
    case 'installed':
    case 'abandoned':
    case 'session':
    case 'result':
    case 'released':
    case 'release-sent':
    case 'read-refused':
    case 'seats-set':
    case 'lease':
    case 'leases-renewed':
    case 'listen':
    case 'mark':
      return context.push(effect)
    case 'readable':
      return effect.id < copyReadsBelow ? undefined : context.push(effect)
    // `StallWatch`, `Connections` and `invitations` act on these.
    case 'learners':
    case 'log-lost':
    case 'overdue':
      return
    default:
      return unreachable(effect)
  }
}

/** Sessions depend on keep-alives, whose rate is low anyway. */
function copyOf({
  message: { type },
  isBulk,
}: Extract<StateEffect, { type: 'send' }>): Part['copy'] {
  if (isBulk || type === 'snapshot-chunk' || type === 'snapshot-ack') return undefined
  return type === 'keep-alive' || type === 'keep-alive-ack' ? 'instead' : 'limited'
}

/** Routes the verdict on the settings of a configuration in the log. */
export function routeVerdict(context: StepContext, verdict: Verdict): void {
  if (verdict.type === 'refused') return context.push({ type: 'fatal', error: verdict.error })
  const { agreed } = verdict
  context.to('election', { type: 'settings', algorithm: agreed.algorithm })
  if (verdict.isRetimed) context.to('membership', { type: 'timing', timing: agreed.timing })
}
