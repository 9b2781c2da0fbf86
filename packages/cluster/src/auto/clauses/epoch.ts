/** Rule 7: what a leader does before it grants, if another cluster may have run. */
import type { Address, Instant } from '@quorate/kernel'
import type { ClusterName } from '../../wire/replica-status.ts'

/**
 * RAISING: whether there has been a gap, so that the leader must raise the epoch. A cluster that came
 * and went since `validUntil` had higher tokens, and may have left no trace.
 */
export function raising(facts: { now: Instant; validUntil: Instant }): boolean {
  return facts.now >= facts.validUntil
}

/**
 * LOOKING_AROUND: whether the leader still waits for its census. Its polls say that it leads, so of two
 * new leaders at least one sees the other. Silence only delays it until `endsAt`, because a majority
 * with disks needs neither the list nor any other replica.
 */
export function lookingAround(facts: {
  now: Instant
  endsAt: Instant
  silent: readonly Address[]
  hasReading: boolean
}): boolean {
  const isComplete = facts.silent.length === 0 && facts.hasReading
  return !isComplete && facts.now < facts.endsAt
}

/**
 * WAIT_FOR_DROPPED: whether a leader with a disk still waits to be found. A cluster on disk that began in
 * the gap may run on after the list has dropped it, so no census asks it. In memory, the wait to resume
 * (rule 3) covers this.
 */
export function waitForDropped(facts: {
  hasDisks: boolean
  isExact: boolean
  hasGap: boolean
  now: Instant
  endsAt: Instant
}): boolean {
  return facts.hasDisks && !facts.isExact && facts.hasGap && facts.now < facts.endsAt
}

/**
 * WAIT_FOR_RIVALS: whether the leader still waits for another cluster. That cluster stops when it hears
 * of this leader, but its sessions last T longer.
 */
export function waitForRivals(facts: {
  now: Instant
  rivalWorkingAt: Instant
  timeoutMs: number
}): boolean {
  return facts.now < facts.rivalWorkingAt + facts.timeoutMs
}

/**
 * OVERTAKING: whether the latest cluster that this replica has heard of has had higher tokens than its
 * own. A resource that has seen those tokens would refuse this cluster's holders for good.
 */
export function overtaking(facts: { own: ClusterName; latest: ClusterName | undefined }): boolean {
  const { own, latest } = facts
  return latest !== undefined && latest.id !== own.id && latest.epoch >= own.epoch
}
