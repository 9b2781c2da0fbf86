/** Computes the occurrences of a queue's schedules, which a worker sends with its next action. */
import { maxQueueBatch, type Occurrence, type Queue } from '@quorate/peer/stateless'
import { nextOfRule, previousOfRule } from './rule.ts'
import { ruleOfTiming } from './timing.ts'
import { isFromUnsetClock } from './unset-clock.ts'

type Times = Pick<Occurrence, 'at' | 'next'>

/** A time in a zone is slow to compute, so one action has only this many different ones. */
const maxComputed = 20

/** A schedule that this worker cannot read is offered to the workers again after this time. */
const unreadableMs = 60_000

/** Returns the latest occurrence of some schedules that are due. Confirm the clock first. */
export function dueOccurrences(queue: Queue, nowMs: number): Occurrence[] {
  const occurrences: Occurrence[] = []
  const computed = new Map<string, Times>()
  for (const { id, revision, rule, next = 0 } of queue.upcoming) {
    const key = `${next} ${rule}`
    const isFull = occurrences.length === maxQueueBatch || computed.size === maxComputed
    if (next > nowMs || isFull) break
    const times = computed.get(key) ?? timesOf(rule, next, Math.floor(nowMs))
    computed.set(key, times)
    occurrences.push({ id, revision, ...times })
  }
  return occurrences
}

function timesOf(text: string, first: number, now: number): Times {
  const rule = ruleOfTiming(text)
  if (rule === undefined) return { at: undefined, next: now + unreadableMs }
  const second = nextOfRule(rule, first)
  if (second === undefined || second > now) return { at: first, next: second }
  const at = isFromUnsetClock(rule, first - 1, now) ? undefined : previousOfRule(rule, now + 1)
  return { at, next: nextOfRule(rule, now) }
}
