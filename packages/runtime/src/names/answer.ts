/** The three ways in which a lookup ends. */
import { delay } from '../time/real-time.ts'

export type Answer<T> =
  | { readonly type: 'found'; readonly records: readonly T[] }
  /** `absent`: a name server says that there is no such record. `failed`: nothing is known. */
  | { readonly type: 'absent' | 'failed'; readonly error: Error }

/** Whether an error has a code that node:dns gives for NXDOMAIN, or for an answer without records. */
export function isAbsence(error: unknown): boolean {
  const { code } = error as NodeJS.ErrnoException
  return code === 'ENOTFOUND' || code === 'ENODATA'
}

export function lookupError(code: string, name: string): Error {
  return Object.assign(new Error(`the lookup of ${name} failed with ${code}`), { code })
}

/** Returns the records, or throws the error. */
export function recordsOf<T>(answer: Answer<T>): readonly T[] {
  if (answer.type === 'found') return answer.records
  throw answer.error
}

/** Returns undefined if the promise is still pending after `ms`. */
export function within<T>(promise: Promise<T>, ms: number): Promise<T | undefined> {
  return Promise.race([promise, delay(Math.max(ms, 0), undefined, { ref: false })])
}
