/** The errors of an overloaded peer. It rejects many calls, so each error must be cheap. */
import { QuorateError } from '@quorate/kernel'

/** Calls arrive faster than the cluster completes them. Nothing was sent, and a retry after a pause is safe. */
export function overloadedError(what: 'operations' | 'reads' | 'lock calls'): QuorateError {
  const text = `too many ${what} are pending; nothing was sent, so retry after a pause`
  const outcome = 'not-applied'
  const error = withoutStack(() => new QuorateError('ERR_QUORATE_OVERLOADED', text, { outcome }))
  return Object.assign(error, { outcome })
}

/** Creates an error without a stack trace, which would be most of its cost. */
export function withoutStack(create: () => QuorateError): QuorateError {
  const { stackTraceLimit } = Error
  // If the application has frozen this property, the error gets a stack trace.
  Reflect.set(Error, 'stackTraceLimit', 0)
  try {
    return create()
  } finally {
    Reflect.set(Error, 'stackTraceLimit', stackTraceLimit)
  }
}
