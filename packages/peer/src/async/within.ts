import type { Clock } from '@quorate/kernel'
import type { RealTime } from './real-time.ts'

/** Resolves when `work` has, or after `ms` on the host's clock. The work itself continues. */
export async function within(clock: Clock, ms: number, work: Promise<void>): Promise<void> {
  const late = Promise.withResolvers<void>()
  const cancel = clock.setTimer(clock.now() + ms, late.resolve)
  await Promise.race([work, late.promise])
  cancel()
}

/** Like `within`, on the timers that jobs use. */
export async function withinOn(time: RealTime, ms: number, work: Promise<unknown>): Promise<void> {
  const late = Promise.withResolvers<void>()
  const timer = time.setTimeout(late.resolve, ms)
  await Promise.race([work, late.promise])
  time.clearTimeout(timer)
}
