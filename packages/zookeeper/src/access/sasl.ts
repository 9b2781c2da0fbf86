/**
 * The server's side of SASL DIGEST-MD5 (RFC 2831), as ZooKeeper uses it: initial authentication
 * only, and no security layer. Fields are kept as strings of bytes, because they are hashed as sent.
 */
import { textOf } from '@quorate/kernel'
import type { Crypto, SaslUser } from '../contract.ts'

/** ZooKeeper's clients use this fixed server name, which is also the realm. */
export const saslRealm = 'zk-sasl-md5'
const digestUri = `zookeeper/${saslRealm}`
/** A response is shorter than this (§2.1.2). */
const maxResponseBytes = 4_096
const nonceBytes = 16
/** Each nonce is used once. */
const nonceCount = '00000001'

export interface SaslStep {
  readonly token: Uint8Array
  /** Set once the client has proved that it knows this user's password. */
  readonly user?: string
}

type Fields = ReadonlyMap<string, string>

export class SaslExchange {
  readonly #crypto: Crypto
  readonly #users: readonly SaslUser[]
  #nonce: string | undefined
  #hasEnded = false

  constructor(crypto: Crypto, users: readonly SaslUser[]) {
    this.#crypto = crypto
    this.#users = users
  }

  /** Answers the client's next token. Returns undefined if authentication fails. */
  step(token: Uint8Array): SaslStep | undefined {
    if (this.#hasEnded || this.#users.length === 0) return undefined
    // A first token with content belongs to another mechanism, such as Kerberos.
    if (this.#nonce === undefined) return token.length === 0 ? this.#challenge() : undefined
    this.#hasEnded = true
    const fields = token.length < maxResponseBytes ? parseFields(token) : undefined
    return fields && this.#answersChallenge(fields) ? this.#verify(fields) : undefined
  }

  #challenge(): SaslStep {
    this.#nonce = hexOf(this.#crypto.randomBytes(nonceBytes))
    const offer = 'qop="auth",charset=utf-8,algorithm=md5-sess'
    return { token: bytesOf(`realm="${saslRealm}",nonce="${this.#nonce}",${offer}`) }
  }

  #answersChallenge(fields: Fields): boolean {
    const name = fields.get('username')
    return (
      fields.get('nonce') === this.#nonce &&
      fields.get('nc') === nonceCount &&
      fields.has('cnonce') &&
      fields.get('realm') === saslRealm &&
      fields.get('digest-uri')?.toLowerCase() === digestUri &&
      (fields.get('qop') ?? 'auth').toLowerCase() === 'auth' &&
      // A user cannot act as another.
      (fields.get('authzid') || name) === name
    )
  }

  #verify(fields: Fields): SaslStep | undefined {
    const sent = fields.get('username') ?? ''
    const isUtf8 = fields.get('charset')?.toLowerCase() === 'utf-8'
    const name = isUtf8 ? textOf(bytesOf(sent), 0, sent.length) : sent
    const user = this.#users.find((each) => each.name === name)
    // An unknown name takes the same work as a wrong password.
    const { secrets } = user ?? (this.#users[0] as SaslUser)
    const [secret] = secrets.filter((each) =>
      this.#crypto.isEqual(this.#proof(each, fields, 'AUTHENTICATE'), fields.get('response') ?? ''),
    )
    if (user === undefined || secret === undefined) return undefined
    return { token: bytesOf(`rspauth=${this.#proof(secret, fields, '')}`), user: name }
  }

  /** The response-value of §2.1.2.1. The server's own proof has an empty method (§2.1.3). */
  #proof(secret: Uint8Array, fields: Fields, method: string): string {
    const hash = (...parts: (string | undefined)[]) =>
      hexOf(this.#crypto.md5(bytesOf(parts.filter((part) => part !== undefined).join(':'))))
    const [cnonce, qop] = [fields.get('cnonce'), fields.get('qop') ?? 'auth']
    const a1 = hash(String.fromCharCode(...secret), this.#nonce, cnonce, fields.get('authzid'))
    const a2 = hash(method, fields.get('digest-uri'))
    return hash(a1, this.#nonce, nonceCount, cnonce, qop, a2)
  }
}

/** Parses `name=value,name="value"` (§7.1). Returns undefined for bad syntax or a repeated name. */
function parseFields(token: Uint8Array): Fields | undefined {
  const text = String.fromCharCode(...token)
  const field = /[\s,]*(?:([\w-]+)\s*=\s*(?:"((?:[^"\\]|\\.)*)"|([^\s",]+))\s*(?:,|$)|$)/sy
  const fields = new Map<string, string>()
  for (;;) {
    const match = field.exec(text)
    if (match === null) return undefined
    const name = match[1]?.toLowerCase()
    if (name === undefined) return fields
    if (fields.has(name)) return undefined
    fields.set(name, match[3] ?? (match[2] as string).replace(/\\(.)/gs, '$1'))
  }
}

function bytesOf(text: string): Uint8Array {
  return Uint8Array.from(text, (character) => character.charCodeAt(0))
}

function hexOf(bytes: Uint8Array): string {
  return Array.from(bytes, (byte) => byte.toString(16).padStart(2, '0')).join('')
}
