/** Sends a fencing token in an HTTP request and checks it at the service that owns the resource. */

import { QuorateError } from '@quorate/peer'
import { requireRule } from '@quorate/peer/stateless'
import { staleTokenError } from '../errors.ts'

/** The header name, spelled as in Node's `request.headers`. */
export const fencingHeader = 'fencing-token'

/** Tokens are below 2^63, so they fit a database BIGINT. */
const digits = /^(0|[1-9]\d{0,18})$/

/** `fetch(url, { headers: { ...fencingHeaders(held.fencingToken) } })` */
export function fencingHeaders(token: bigint): Record<typeof fencingHeader, string> {
  requireRule('token', token, isToken(token), 'a bigint from 0 to 2^63 - 1')
  return { [fencingHeader]: String(token) }
}

/** Parses the header. Returns undefined if it is missing, repeated or malformed. Never throws. */
export function parseFencingToken(
  value: string | readonly string[] | null | undefined,
): bigint | undefined {
  if (typeof value !== 'string' || !digits.test(value)) return undefined
  const token = BigInt(value)
  return isToken(token) ? token : undefined
}

/**
 * Tracks the highest token that one resource has seen. For read-modify-write, reads must present
 * their token too: claim, then read, then write. The guard lives in memory. After a restart, pass
 * it the token stored with the resource, or an old holder can get through once.
 */
export class FencingGuard {
  readonly #what: string
  #highest: bigint

  /** `what` names the resource in errors. `highest` is the highest token seen so far. */
  constructor(what: string, highest = 0n) {
    requireRule('highest', highest, isToken(highest), 'a bigint from 0 to 2^63 - 1')
    this.#what = what
    this.#highest = highest
  }

  get highest(): bigint {
    return this.#highest
  }

  /** Accepts and records a token that is at least as high as every earlier one. */
  admits(token: bigint | undefined): token is bigint {
    if (token === undefined || !isToken(token) || token < this.#highest) return false
    this.#highest = token
    return true
  }

  /** @throws QuorateError ERR_QUORATE_STALE_TOKEN; the token is not recorded. */
  check(token: bigint): void {
    requireRule('token', token, isToken(token), 'a bigint from 0 to 2^63 - 1')
    if (!this.admits(token)) throw staleTokenError(this.#what, token, this.#highest)
  }
}

export function isToken(token: unknown): token is bigint {
  return typeof token === 'bigint' && token >= 0n && token < 2n ** 63n
}

/** Returns whether the error means that the resource has seen a higher token. */
export function isStaleToken(error: unknown): boolean {
  return error instanceof QuorateError && error.code === 'ERR_QUORATE_STALE_TOKEN'
}
