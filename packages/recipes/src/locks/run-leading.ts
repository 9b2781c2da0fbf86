/** Runs a function whenever this peer leads an election. */
import type { AbortOptions } from 'quorate'
import { capacityRetryMs, isCapacityError, isRefusal } from '../values/outcomes.ts'
import { pause } from '../waiting/pause.ts'
import { textOf, warnOf } from '../warning.ts'
import { type Leadership, withSignal } from './leadership.ts'
import { checkRun, settleRelease } from './run.ts'

interface Candidate {
  readonly name: string
  readonly campaign: (options: AbortOptions) => Promise<Leadership>
}

export function runLeading<Result>(
  candidate: Candidate,
  fn: (leadership: Leadership) => Result,
  options: AbortOptions,
): Promise<Awaited<Result>> {
  const running: Promise<Awaited<Result>> = leadUntilDone(candidate, fn, options).catch((error) => {
    // Applications start this in the background, and an orderly shutdown must not crash them.
    const isAborted = options?.signal?.aborted === true && error === options.signal.reason
    if (isAborted || isRefusal(error, 'ERR_QUORATE_STOPPED')) running.catch(() => {})
    throw error
  })
  return running
}

async function leadUntilDone<Result>(
  candidate: Candidate,
  fn: (leadership: Leadership) => Result,
  options: AbortOptions,
): Promise<Awaited<Result>> {
  checkRun(fn, options)
  const { signal } = options
  for (;;) {
    const leadership = await elected(candidate, signal)
    const given = withSignal(leadership, signal)
    const isInterrupted = () => signal?.aborted === true || isLost(leadership)
    try {
      if (isInterrupted()) continue
      const result = await fn(given)
      if (!isInterrupted()) return result
    } catch (error) {
      if (!isInterrupted()) throw error
      const what = `election ${candidate.name}, the function failed after it was told to stop`
      if (!isCausedBy(error, given.signal)) warnOf(what, error)
    } finally {
      await settleRelease(leadership.resign())
    }
  }
}

/** Campaigns until elected, also after an operator removed the candidate or the store was full. */
async function elected(
  { name, campaign }: Candidate,
  signal: AbortSignal | undefined,
): Promise<Leadership> {
  let hasWarned = false
  for (;;) {
    signal?.throwIfAborted()
    try {
      return await campaign({ signal })
    } catch (error) {
      if (isRefusal(error, 'ERR_QUORATE_FORCE_RELEASED')) continue
      if (!isCapacityError(error)) throw error
      const text = `election ${name} cannot campaign, and keeps trying: ${textOf(error)}`
      if (!hasWarned) process.emitWarning(text)
      hasWarned = true
      await pause(capacityRetryMs, signal)
    }
  }
}

/** Whether the leadership has ended other than by its own `resign`. */
function isLost({ isHeld, signal }: Leadership): boolean {
  return !isHeld && !isRefusal(signal.reason, 'ERR_QUORATE_RELEASED')
}

/** Node's calls and Quorate's operations wrap the reason of a signal as their error's `cause`. */
function isCausedBy(error: unknown, { reason }: AbortSignal): boolean {
  return error === reason || (error instanceof Error && error.cause === reason)
}
