/**
 * Tells the storage's frequent file requests from the application's. A busy peer nearly always has
 * one pending, and its late completion is as harmless as a write just before a crash.
 *
 * Only the undocumented `process._getActiveRequests` identifies a request. Without it, every request
 * counts as the application's, which is the safe mistake.
 */

/** Undefined until a peer needs the distinction. */
let own: WeakSet<object> | undefined

export function trackOwnRequests(): void {
  own ??= new WeakSet()
}

/** Calls `start`, and records the file request that it makes before it returns. */
export function asOwnRequest<T>(start: () => T): T {
  if (own === undefined) return start()
  const earlier = new Set(activeRequests())
  const result = start()
  for (const request of activeRequests()) if (!earlier.has(request)) own.add(request)
  return result
}

/** Whether a file request is pending that `asOwnRequest` has not recorded. */
export function hasOtherFileRequests(): boolean {
  const pending = process.getActiveResourcesInfo().filter((name) => /^(FSReq|CloseReq)/.test(name))
  return pending.length > activeRequests().filter((request) => own?.has(request)).length
}

function activeRequests(): readonly object[] {
  return (process as { _getActiveRequests?: () => object[] })._getActiveRequests?.() ?? []
}
