/** Calls the application's `discovery.resolve` and checks what it returns. */

import { type Address, formatAddress, parseAddress } from '@quorate/kernel'
import { isPlainIp } from '../net/addresses.ts'
import { listedAddress, listedRule } from '../net/routable.ts'
import type { ResolveFunction } from '../options.ts'
import { clearTimeout, setTimeout } from '../time/real-time.ts'
import { OngoingWarning } from '../warnings.ts'
import type { DiscoverySource } from './discovery.ts'
import { lookupPausesMs, Poller, type PollerOptions } from './poller.ts'

const timeoutMs = 10_000
const maxEntries = 1_024

/** Polls the function, and passes each valid result to `found`. */
export function resolveFeed(
  options: PollerOptions & { readonly address: Address; readonly warn: (error: Error) => void },
  resolve: ResolveFunction,
  found: (entries: readonly Address[]) => void,
): DiscoverySource {
  const poller = new Poller(options)
  const problem = new OngoingWarning(options.warn)
  const closed = new AbortController()
  const lookUp = async () => {
    const result = await callResolve(resolve, options.address, closed.signal).catch(
      (error: Error) => error,
    )
    if (!poller.isOpen) return
    if (result instanceof Error) return problem.raise(result)
    problem.clear()
    found(result)
  }
  return {
    open: () => poller.open(lookupPausesMs, lookUp),
    close: () => {
      poller.close()
      closed.abort()
    },
    describe: () => problem.now ?? 'discovery.resolve',
  }
}

/**
 * Returns the entries, which may include host names. `own` is this peer's address. Rejects if any
 * entry is wrong, because a list with a gap could hide a replica.
 */
export async function callResolve(
  resolve: ResolveFunction,
  own: Address,
  closed: AbortSignal,
): Promise<Address[]> {
  const controller = new AbortController()
  const { signal } = controller
  const aborted = new Promise<never>((_, reject) =>
    signal.addEventListener('abort', () => reject(signal.reason)),
  )
  const abort = () => controller.abort(new Error(`no result within ${timeoutMs} ms`))
  const timer = setTimeout(abort, timeoutMs)
  closed.addEventListener('abort', abort)
  try {
    const call = async () => await resolve({ signal })
    return checked(await Promise.race([call(), aborted]), own)
  } catch (cause) {
    const reason =
      cause instanceof Error ? cause.message : 'it threw something that is not an Error'
    throw new Error(`discovery.resolve: ${reason}`, { cause })
  } finally {
    clearTimeout(timer)
    closed.removeEventListener('abort', abort)
  }
}

function checked(entries: unknown, own: Address): Address[] {
  const { host = '', port = 0 } = parseAddress(own) ?? {}
  if (!Array.isArray(entries) || entries.length > maxEntries) {
    throw new Error(`it must return an array of at most ${maxEntries} strings, each host:port`)
  }
  return entries.map((entry: unknown, i) => {
    const text = typeof entry === 'string' ? entry.trim() : ''
    const address = listedAddress(host, isPlainIp(text) ? formatAddress(text, port) : text)
    if (address !== undefined) return address
    const shown = typeof entry === 'string' ? JSON.stringify(entry.slice(0, 64)) : typeof entry
    throw new Error(`entry ${i} must be ${listedRule(host)}, got ${shown}`)
  })
}
