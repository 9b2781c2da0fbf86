/**
 * There are three kinds of failure, and they are never mixed: a bug in Quorate (`assert`), a
 * refusal thrown to the caller (`QuorateError`), and bad bytes from the network, which are dropped
 * and counted but never thrown.
 */

/** A refusal that the caller can act on. `code` is stable; `data` holds the message's values. */
export class QuorateError extends Error {
  readonly code: `ERR_QUORATE_${string}`
  readonly data: Readonly<Record<string, unknown>>
  /** Whether an abandoned write, a refused call, a failed request or a drained job took effect. Other errors have none. */
  declare readonly outcome?: 'applied' | 'not-applied' | 'unknown'
  /** For ERR_QUORATE_LOCK_LOST, what the function returned. It is not enumerable. */
  declare readonly result?: unknown

  constructor(
    code: `ERR_QUORATE_${string}`,
    message: string,
    data: Readonly<Record<string, unknown>> = {},
    options?: ErrorOptions,
  ) {
    super(message, options)
    this.name = new.target.name
    this.code = code
    this.data = data
  }
}

/** An internal invariant was violated. This is a bug in Quorate, not in its use. The peer stops. */
export class InvariantError extends QuorateError {
  constructor(invariant: string) {
    super('ERR_QUORATE_INVARIANT', `a bug in quorate: this should hold: ${invariant}`, {
      invariant,
    })
  }
}

matchAcrossCopies(QuorateError, 'QuorateError')
matchAcrossCopies(InvariantError, 'InvariantError', 'ERR_QUORATE_INVARIANT')

/**
 * Gives an error class a name that a minifier cannot change, and makes `instanceof` true for the
 * same class of another copy of the package. A subclass of `QuorateError` passes its one `code`.
 * Further subclasses keep the ordinary check.
 */
export function matchAcrossCopies(
  errorClass: { readonly prototype: QuorateError },
  name: string,
  code?: QuorateError['code'],
): void {
  Object.defineProperty(errorClass, 'name', { value: name })
  Object.defineProperty(errorClass.prototype, Symbol.for(`quorate.${name}`), { value: true })
  Object.defineProperty(errorClass, Symbol.hasInstance, {
    value(this: unknown, value: unknown): boolean {
      if (this !== errorClass) return Function.prototype[Symbol.hasInstance].call(this, value)
      const error = Object(value)
      const isOurs = Symbol.for('quorate.QuorateError') in error
      return isOurs && (code === undefined || error.code === code)
    },
  })
}

/** Throws an `InvariantError` unless the condition holds. Stays enabled in production. */
export function assert(condition: boolean, invariant: string): asserts condition {
  if (!condition) throw new InvariantError(invariant)
}

/** Ends a `switch` over a discriminated union: the compiler proves that no case is missing. */
export function unreachable(value: never): never {
  throw new InvariantError(`every case is handled, got ${JSON.stringify(value)}`)
}
