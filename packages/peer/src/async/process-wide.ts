/**
 * Returns the value that all copies of this package in the process share under `name`. The first
 * caller creates it. Each release in a process may run its own peers, so use only the value's public
 * members, and choose a new name when one of them changes.
 */
export function processWide<T>(name: string, create: () => T): T {
  const shared = globalThis as Record<symbol, T | undefined>
  const key = Symbol.for(`quorate.${name}`)
  shared[key] ??= create()
  return shared[key]
}
