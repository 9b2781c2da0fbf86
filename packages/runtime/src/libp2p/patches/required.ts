/** Makes a patch fail loudly when a library no longer has the private member that it changes. */

import { emitWarning } from '../../emit-warning.ts'

const reported = new Set<string>()

/**
 * Returns `member`, or throws if it is missing. Some patches enforce limits, so a connection must
 * not go on without them. libp2p swallows errors while it sets up a connection, so the first failure
 * for each member is also a process warning.
 */
export function required<T>(member: T | undefined, name: string): T {
  if (member !== undefined) return member
  const error = new Error(
    `Quorate cannot patch libp2p, because ${name} is missing; install the library versions that Quorate pins`,
  )
  if (!reported.has(name)) emitWarning(error)
  reported.add(name)
  throw error
}
