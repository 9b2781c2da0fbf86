/** Draws the settings that the `reconfigure` fault asks for. */
import type { SettingsChange } from '@quorate/cluster'
import { longestLeaseMs, safetyPeriodOf } from '@quorate/kernel'
import { defaultLimits } from '@quorate/replicated-state'
import type { World } from '../world/world.ts'
import type { Plan } from './plan.ts'
import { futureFeature, presetsWithin } from './presets.ts'

/**
 * The election timeout varies by a factor of ten, with the longest lease that it allows. The
 * safety period never exceeds the plan's, from which the liveness checkers take their bounds.
 */
export function drawChange(world: World, plan: Plan): SettingsChange {
  const { timing } = plan
  if (plan.presets === 'mixed' && world.chance(0.3)) return { feature: futureFeature }
  if (plan.presets !== 'lan' && world.chance(0.7)) {
    return { feature: 'reconfigure', timing: world.pick(presetsWithin(timing)) }
  }
  const sessionTimeoutMs = safetyPeriodOf(timing) * world.pick([0.25, 0.5, 1])
  const electionTimeoutMs = Math.min(
    timing.electionTimeoutMs * world.pick([0.3, 1, 3]),
    sessionTimeoutMs / 2.1,
  )
  const leaseMs = Math.floor(longestLeaseMs(electionTimeoutMs, timing.driftBound))
  const transactionSteps = world.pick([64, 128])
  // Half of the changes lower the limit of a small store, which is then above its limit.
  const isLowered = transactionSteps === 64 && plan.storeBytes < defaultLimits.storeBytes
  const storeBytes = isLowered ? Math.floor(plan.storeBytes / 2) : plan.storeBytes
  return {
    feature: 'reconfigure',
    timing: { ...timing, sessionTimeoutMs, electionTimeoutMs, leaseMs, heartbeatMs: leaseMs / 7 },
    limits: { ...defaultLimits, storeBytes, transactionSteps },
  }
}
