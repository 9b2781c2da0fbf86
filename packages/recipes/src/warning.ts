/** Reports errors thrown by application callbacks as process warnings. */

/** Converts a thrown value to text. Never throws, even if the value has no string form. */
export function textOf(thrown: unknown): string {
  try {
    return String(thrown)
  } catch {
    return 'the thrown value cannot be converted to a string'
  }
}

/**
 * Emits a process warning with `what` and the thrown error. The text includes the stack, because
 * Node does not print a warning's `cause`.
 */
export function warnOf(what: string, thrown: unknown): void {
  const hasStack = thrown instanceof Error && typeof thrown.stack === 'string'
  const text = hasStack ? thrown.stack : textOf(thrown)
  process.emitWarning(new Error(`${what}: ${text}`, { cause: thrown }))
}

const warned = new Set<string>()
const maxWarned = 100

/** Emits each text once per process, for mistakes in calls that are made on every request. */
export function warnOnce(text: string): void {
  if (warned.has(text) || warned.size >= maxWarned) return
  warned.add(text)
  process.emitWarning(text)
}
