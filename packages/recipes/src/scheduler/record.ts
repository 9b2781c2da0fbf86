/** The record of a schedule: how far it has come, and its rule. Every release has this format. */
import type { Json } from '@quorate/peer'
import { encodeJson, isSameJson, recordIn } from '../keys/json.ts'
import { type ScheduleRule, storedRule } from '../queue/schedules/rule.ts'
import { isFromUnsetClock } from '../queue/schedules/unset-clock.ts'
import type { ScheduleContext } from './context.ts'
import { type History, readHistory } from './history.ts'
import { isInstant } from './keys.ts'

export interface Recorded {
  /**
   * Every occurrence up to this time was started or skipped. Undefined if the record is missing,
   * unreadable, or from before the clock was set.
   */
  readonly last: number | undefined
  /** The rule since then, if it is known: this scheduler's own object if it is the same. */
  readonly inForce: ScheduleRule | undefined
  /** Whether the record itself names a rule. */
  readonly hasRule: boolean
}

export function readRecord(
  { peer, keys, rule, clock }: ScheduleContext,
  { skippedUntil }: History = readHistory(peer.state.local, keys),
): Recorded {
  const { last, schedule } = recordIn(peer.state.local.get(keys.record)?.value) ?? {}
  if (!isInstant(last) || isFromUnsetClock(rule, last, clock.now())) {
    return { last: undefined, inForce: undefined, hasRule: false }
  }
  // The previous release noted its skips only in the history. A skipped date can still be caught up.
  const counts = skippedUntil !== undefined && skippedUntil <= clock.now() && !('once' in rule)
  const inForce = ruleInForce(rule, schedule)
  return { last: counts ? Math.max(last, skippedUntil) : last, inForce, hasRule: !!schedule }
}

export function encodeRecord(last: number, inForce: ScheduleRule | undefined): Uint8Array {
  return encodeJson({ last, schedule: inForce } as Json)
}

/** A stored record may have no rule. It is assumed to have had this one, if it could have. */
function ruleInForce(rule: ScheduleRule, stored: Json | undefined): ScheduleRule | undefined {
  if (stored === undefined) return 'cron' in rule || 'once' in rule ? undefined : rule
  return isSameJson(stored, rule as Json) ? rule : storedRule(stored)
}
