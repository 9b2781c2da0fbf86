/** The clock for due times: that of the majority of the voters, if the peer offers it. */
import type { DueClock } from '@quorate/peer/stateless'
import type { RecipePeer } from '../arguments.ts'
import { unlessAborted } from '../waiting/abort.ts'

export type DueTime = Omit<DueClock, 'time'>

/** A test peer has its own `jobs.time`, and gets that time as it is. */
export function dueClockOf({ jobs }: RecipePeer): DueTime {
  return jobs.dueClock?.time === jobs.time ? jobs.dueClock : uncorrected(() => jobs.time.dateNow())
}

/** A clock that takes `now` for right. */
export function uncorrected(now: () => number): DueTime {
  const stamp = () => {
    const atMs = now()
    return () => atMs
  }
  return { isOwnWrong: false, now, stamp, settle: () => undefined, confirm: () => undefined }
}

/** Resolves when the caller may act on the clock. Rejects with the signal's reason on abort. */
export async function confirmClock(
  clock: Pick<DueTime, 'confirm'>,
  signal: AbortSignal | undefined,
): Promise<void> {
  const confirming = clock.confirm()
  if (confirming !== undefined) await unlessAborted(confirming, signal)
}
