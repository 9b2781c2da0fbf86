/**
 * The record of a schedule: its last claimed occurrence, and its rule. Every release reads and
 * writes this format, and claims an occurrence by a compare-and-set on it.
 */
import type { Json } from '@quorate/peer'
import { encodeJson, isSameJson, recordIn } from '../keys/json.ts'
import { type ScheduleRule, storedRule } from '../queue/schedules/rule.ts'
import { isFromUnsetClock } from '../queue/schedules/unset-clock.ts'
import type { ScheduleContext } from './context.ts'
import { isInstant } from './keys.ts'

export interface Recorded {
  /** Undefined if the record is missing, unreadable, or from before the clock was set. */
  readonly last: number | undefined
  /** The rule since then, if it is known: this scheduler's own object if it is the same. */
  readonly inForce: ScheduleRule | undefined
  /** Whether the record itself names a rule. */
  readonly hasRule: boolean
  /** The record's revision, or 0 if there is none. */
  readonly revision: number
}

export function readRecord({ peer, keys, rule, clock }: ScheduleContext): Recorded {
  const key = peer.state.local.get(keys.record)
  const { last, schedule } = recordIn(key?.value) ?? {}
  const revision = key?.revision ?? 0
  if (!isInstant(last) || isFromUnsetClock(rule, last, clock.now())) {
    return { last: undefined, inForce: undefined, hasRule: false, revision }
  }
  return { last, inForce: ruleInForce(rule, schedule), hasRule: schedule !== undefined, revision }
}

export function encodeRecord(last: number, inForce: ScheduleRule | undefined): Uint8Array {
  return encodeJson({ last, schedule: inForce } as Json)
}

/** A stored record may have no rule. It is assumed to have had this one, if it could have. */
function ruleInForce(rule: ScheduleRule, stored: Json | undefined): ScheduleRule | undefined {
  if (stored === undefined) return 'cron' in rule || 'once' in rule ? undefined : rule
  return isSameJson(stored, rule as Json) ? rule : storedRule(stored)
}
