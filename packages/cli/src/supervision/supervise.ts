/** Keeps a command and its children running only while a lock is held. */
import { pause } from '../deadline.ts'
import type { ProcessGroup } from './process-group.ts'
import type { Watchdog } from './watchdog.ts'

const pollMs = 25

export interface Supervision {
  readonly group: Pick<ProcessGroup, 'id' | 'exited' | 'end'>
  readonly watchdog: Pick<Watchdog, 'killIn' | 'isRunning'>
  readonly held: { readonly isHeld: boolean; readonly signal: AbortSignal }
  /** How long the session is certain to last from now. */
  readonly remainingMs: () => number
  /** The cluster's current setting, which a reconfiguration changes. */
  readonly sessionTimeoutMs: () => number
  /** The time between SIGTERM and SIGKILL. */
  readonly graceMs: number
  /** Ends the processes that outlive the command. */
  readonly endChildren: () => Promise<void>
}

export type Outcome = { readonly exitCode: number } | { readonly lostBecause: string }

/**
 * Resolves when no process of the group is left. If the session cannot be renewed, the grace period
 * lies before its deadline, so that the command is gone when the next holder starts.
 */
export async function supervise(supervision: Supervision): Promise<Outcome> {
  const { group, watchdog, held, remainingMs, sessionTimeoutMs, graceMs, endChildren } = supervision
  let exitCode: number | undefined
  // Children that outlive the command would run without the lock, so they end before its release.
  let isOver = false
  void group.exited.then(async (code) => {
    if (isOver || code === undefined) return
    if (held.isHeld) exitCode = code
    await endChildren()
    isOver = true
  })
  let longestMs = 0
  for (;;) {
    if (isOver && exitCode !== undefined) return { exitCode }
    const leftMs = Math.max(remainingMs(), 0)
    // A shorter timeout counts at once, and a longer one when it has been granted.
    longestMs = Math.min(Math.max(longestMs, leftMs), sessionTimeoutMs())
    watchdog.killIn(group.id, leftMs)
    // A longer notice would end the command during an ordinary change of leader.
    const isExpiring = leftMs <= Math.min(graceMs, longestMs / 4)
    if (!held.isHeld || isExpiring || !watchdog.isRunning) {
      const lostBecause =
        held.signal.reason?.message ??
        (isExpiring ? 'the session could not be renewed in time' : 'its watchdog process ended')
      isOver = true
      // Without the watchdog, the command would spend its grace period unwatched.
      await group.end(watchdog.isRunning ? Math.min(graceMs, leftMs) : 0)
      return exitCode === undefined ? { lostBecause } : { exitCode }
    }
    await pause(pollMs)
  }
}
