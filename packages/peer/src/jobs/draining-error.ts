import { QuorateError } from '@quorate/kernel'

/** `not-applied`: the drain refused a job that had not begun. `unknown`: it may have begun. */
export function drainingError(
  outcome: 'not-applied' | 'unknown',
  text: string,
  options?: ErrorOptions,
): QuorateError {
  const error = new QuorateError('ERR_QUORATE_DRAINING', text, { outcome }, options)
  return Object.assign(error, { outcome })
}
