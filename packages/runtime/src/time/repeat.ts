/** Repeats an action on a schedule while this peer runs. */
import type { Clock } from '@quorate/kernel'

/**
 * Calls `act` after each pause; the last pause repeats. A pause begins when the previous call
 * completes, so calls never overlap. Returns a function that stops the schedule. `act` must not
 * throw or reject.
 */
export function repeat(
  clock: Clock,
  pausesMs: readonly number[],
  act: () => void | Promise<void>,
): () => void {
  let round = 0
  let isOver = false
  let disarm = () => {}
  const arm = () => {
    if (isOver) return
    const pauseMs = pausesMs[round++] ?? pausesMs.at(-1) ?? 0
    disarm = clock.setTimer(clock.now() + pauseMs, async () => {
      await act()
      arm()
    })
  }
  arm()
  return () => {
    isOver = true
    disarm()
  }
}
