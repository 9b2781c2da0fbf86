/** The identities that one connection has proved. */
import { textOf } from '@quorate/kernel'
import type { Identity } from '@quorate/replicated-state'
import type { GatewayOptions } from '../contract.ts'
import { maxCredentialBytes, maxIdentities } from '../limits.ts'

export class Credentials {
  readonly #options: Pick<GatewayOptions, 'crypto' | 'digests'>
  #identities: readonly Identity[]
  #isAdmitted: boolean

  constructor(options: Pick<GatewayOptions, 'crypto' | 'digests'>, ip: string) {
    this.#options = options
    this.#identities = [{ scheme: 'ip', id: ip }]
    this.#isAdmitted = options.digests.length === 0
  }

  /** The list is replaced and never changed, because pending writes refer to it. */
  get identities(): readonly Identity[] {
    return this.#identities
  }

  /** Whether the client has shown a required credential, or none is required. */
  get isAdmitted(): boolean {
    return this.#isAdmitted
  }

  /** Returns false if authentication fails. As in ZooKeeper, any password gives some identity. */
  add(scheme: string, credential: Uint8Array): boolean {
    if (scheme === 'ip') return true
    if (scheme !== 'digest' || credential.length > maxCredentialBytes) return false
    const [user] = textOf(credential, 0, credential.length).split(':', 1)
    const id = `${user}:${this.#options.crypto.hash('sha1', credential)}`
    if (this.#identities.some((known) => known.scheme === scheme && known.id === id)) return true
    if (this.#identities.length >= maxIdentities) return false
    this.#identities = [...this.#identities, { scheme, id }]
    this.#isAdmitted ||= this.#options.digests.includes(id)
    return true
  }
}
