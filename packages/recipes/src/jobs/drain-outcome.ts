import type { QuorateError } from '@quorate/peer'
import { drainingError } from '@quorate/peer/stateless'
import { isRefusal } from '../keys/outcomes.ts'

/**
 * Turns a drain's refusal into `unknown` if this call's function began. The function may pass on a
 * refusal after work that its caller must not repeat. Returns other errors as they are.
 */
export function withDrainOutcome(error: unknown, hasBegun: boolean): unknown {
  if (!isRefusal(error, 'ERR_QUORATE_DRAINING')) return error
  const { outcome, message } = error as QuorateError
  if (!hasBegun || outcome !== 'not-applied') return error
  return drainingError('unknown', `${message} (the function may have begun)`, { cause: error })
}
