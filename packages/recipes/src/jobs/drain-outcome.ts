import type { QuorateError } from '@quorate/peer'
import { drainingError } from '@quorate/peer/stateless'
import { isRefusal } from '../keys/outcomes.ts'

/**
 * Makes a drain's error say whether this call's function began. The function may pass on the refusal
 * of an inner call, after work that its caller must not repeat. Returns other errors as they are.
 */
export function withDrainOutcome(error: unknown, hasBegun: boolean): unknown {
  if (!isRefusal(error, 'ERR_QUORATE_DRAINING')) return error
  const { outcome, message } = error as QuorateError
  const actual = hasBegun ? 'unknown' : 'not-applied'
  if (outcome === actual || outcome === undefined) return error
  const text = `${message} (the function ${hasBegun ? 'may have begun' : 'did not begin'})`
  return drainingError(actual, text, { cause: error })
}
