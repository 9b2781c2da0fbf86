/**
 * Decides which requests the dashboard answers. The Host check stops DNS rebinding, in which another
 * site points its own name at this address. The Origin check stops requests from other sites' pages.
 */
import { createHash, timingSafeEqual } from 'node:crypto'
import type { IncomingMessage } from 'node:http'
import { isIP } from 'node:net'
import { hostname } from 'node:os'
import type { DashboardOptions } from '../options.ts'
import { HttpError } from './http-error.ts'

export class Access {
  readonly #tokenDigest: Buffer
  readonly #isReadOnly: boolean
  readonly #allowedHosts: ReadonlySet<string>

  constructor({ token, readOnly = false, allowedHosts = [] }: DashboardOptions) {
    this.#tokenDigest = digestOf(token)
    this.#isReadOnly = readOnly
    this.#allowedHosts = new Set(allowedHosts.map((host) => host.toLowerCase()))
  }

  /** Checks where a request comes from. Applies to every request. */
  checkSource({ headers }: IncomingMessage): void {
    // HTTP/2 has `:authority` in place of Host.
    const host = String(headers.host ?? headers[':authority'] ?? '').toLowerCase()
    const name = nameOf(host)
    if (!this.#isOwnName(name)) {
      throw new HttpError(403, `the host name "${name}" is not allowed; add it to allowedHosts`)
    }

    if (headers.origin === undefined) return
    const origin = URL.canParse(headers.origin) ? new URL(headers.origin) : undefined
    // A proxy may replace Host or drop its port. The origin then has the public name.
    if (origin?.host !== host && !this.#allowedHosts.has(origin?.hostname ?? '')) {
      throw new HttpError(403, 'the request comes from another origin than the dashboard')
    }
  }

  /** Checks that a request may read data or, with POST, act. */
  checkPermission({ headers, method }: IncomingMessage): void {
    // A browser sends no Origin when another site loads this address as a script or an image.
    if (headers['sec-fetch-site'] === 'cross-site' || headers['sec-fetch-site'] === 'same-site') {
      throw new HttpError(403, 'the request comes from another origin than the dashboard')
    }
    const [, token = ''] = /^Bearer (.*)$/i.exec(headers.authorization ?? '') ?? []
    if (!timingSafeEqual(digestOf(token), this.#tokenDigest)) {
      throw new HttpError(401, 'the token is missing or wrong; send "Authorization: Bearer TOKEN"')
    }
    if (method === 'POST' && this.#isReadOnly) {
      const fix = 'to allow actions, start it with your own token and without readOnly'
      throw new HttpError(403, `the dashboard is read-only; ${fix}`)
    }
  }

  #isOwnName(name: string): boolean {
    const isMachine = name === 'localhost' || name === hostname().toLowerCase()
    return isMachine || isIP(name) !== 0 || this.#allowedHosts.has(name)
  }
}

/** The name or address in a Host header; empty if the header is malformed. */
function nameOf(host: string): string {
  const [, ipv6, name] = /^(?:\[([\da-f:.]+)\]|([\w.-]+))(?::\d+)?$/.exec(host) ?? []
  return ipv6 ?? name ?? ''
}

/** Digests have equal lengths, which a comparison in constant time needs. */
function digestOf(token: string): Buffer {
  return createHash('sha256').update(token).digest()
}
