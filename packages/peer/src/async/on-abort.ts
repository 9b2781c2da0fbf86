/**
 * The callbacks for each signal. Node scans all listeners of a signal whenever one is added, so
 * thousands of calls that share a signal would block the event loop for seconds. This module adds
 * only one listener per signal.
 */
const waiting = new WeakMap<AbortSignal, Set<Entry>>()

/** A cancelled entry is emptied, because V8 keeps what a busy set once had until a full collection. */
interface Entry {
  callback: (() => void) | undefined
}

/**
 * Calls `callback` once when `signal` aborts, and returns a function that cancels the call. If the
 * signal has already aborted, the callback is never called. The callback must not throw.
 */
export function onAbort(signal: AbortSignal, callback: () => void): () => void {
  let entries = waiting.get(signal)
  if (entries === undefined) {
    entries = new Set()
    waiting.set(signal, entries)
  }
  if (entries.size === 0) signal.addEventListener('abort', callAll, { once: true })
  const entry: Entry = { callback }
  entries.add(entry)
  return () => {
    entry.callback = undefined
    entries.delete(entry)
    if (entries.size === 0) signal.removeEventListener('abort', callAll)
  }
}

function callAll(this: AbortSignal): void {
  const entries = waiting.get(this) ?? new Set()
  waiting.delete(this)
  // A callback may cancel other callbacks.
  for (const entry of [...entries]) if (entries.delete(entry)) entry.callback?.()
}
