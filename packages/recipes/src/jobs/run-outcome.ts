/**
 * The outcome of an error that a run's function throws. The function may pass on a refusal after
 * work that its caller must not repeat, so `not-applied` becomes `unknown`.
 */
import { QuorateError } from '@quorate/peer'

/** A run refuses with these itself, so its caller reads their outcome as that of the whole run. */
const refusalsOfRuns: readonly string[] = ['ERR_QUORATE_DRAINING', 'ERR_QUORATE_WAIT_TIMEOUT']

/**
 * Returns the error for a run whose function has begun. A run without limits passes on the errors
 * of writes and requests as they are, because programs of earlier releases rely on that.
 */
export function withBegunOutcome(error: unknown, hasLimits = false): unknown {
  if (!(error instanceof QuorateError) || error.outcome !== 'not-applied') return error
  const { code, message, data, cause = error } = error
  if (!hasLimits && !refusalsOfRuns.includes(code)) return error
  const text = `the function may have done part of its work before this failure of an inner call: ${message}`
  const begun = new QuorateError(code, text, data, { cause })
  // An abandoned write keeps its `settled` and its `quorum`.
  return Object.assign(begun, error, { outcome: 'unknown', data: { ...data, outcome: 'unknown' } })
}
