/**
 * The outcome of an error that a run's function throws. The function may pass on a refusal after
 * work that its caller must not repeat, so `not-applied` becomes `unknown`.
 */
import { QuorateError } from '@quorate/peer'

/** Returns the error for a run whose function has begun. */
export function withBegunOutcome(error: unknown): unknown {
  if (!(error instanceof QuorateError) || error.outcome !== 'not-applied') return error
  const { code, message, data, cause = error } = error
  const text = `the function may have done part of its work before this failure of an inner call: ${message}`
  const begun = new QuorateError(code, text, data, { cause })
  // An abandoned write keeps its `settled` and its `quorum`.
  return Object.assign(begun, error, { outcome: 'unknown', data: { ...data, outcome: 'unknown' } })
}
