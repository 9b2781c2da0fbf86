/** Tells the operator which clients a gateway refuses, in a bounded number of lines. */
import type { Clock } from '@quorate/kernel'
import type { Refusal } from '@quorate/zookeeper'

const periodMs = 60_000
/** So that one common reason does not hide the others. */
const maxLinesPerReason = 5
const maxLines = 30

/** Each text completes "refused a client, because …". */
export const refusalTexts: Record<Refusal | 'no-tls-handshake', string> = {
  'no-handshake': 'it sent no handshake in time',
  'no-tls-handshake': 'it did not finish its TLS handshake in time',
  'no-password': 'it sent no password, and its address is not in `allow` (--zookeeper-allow)',
  'wrong-password': 'its name and password match no entry of `usersFile` or `digests`',
  'authentication-failed':
    'its authentication failed; check its SASL name and password, and that it uses DIGEST-MD5 or the scheme digest',
  'wrong-session-password': 'it asked to resume a session without the password of that session',
  'too-many-attempts': 'too many clients at that address have failed to authenticate',
  'too-many-connections':
    'the gateway is full; raise `maxConnections` (--zookeeper-max-connections)',
  'too-many-sessions': 'the cluster has as many sessions and leases as it can hold',
  'too-many-watches': 'the connection or the gateway has as many watches as it can hold',
  malformed: 'it sent an invalid handshake; check whether it uses TLS on a plain port',
  'not-ready': 'this peer could not open its session in time; check that the cluster has a leader',
  'malformed-request': "it sent a request that is not valid in ZooKeeper's protocol",
  'too-large': 'its request has',
  'too-many-credentials': 'it sent too many digests, or too long a one; no setting allows more',
  'reply-too-large': 'the reply to its multiRead exceeds 4 MiB; read fewer nodes at once',
  'unread-events': 'it left 8 MiB of events unread; check that client for pauses',
  'too-many-events': 'the gateway has 1,000,000 unsent events; change fewer nodes at once',
  'store-full': 'its write does not fit in the store; delete nodes, or see `limits.storeBytes`',
  'disk-full': 'too few voters have disk space for its write; free some',
}
const fixedReasons = new Set(Object.values(refusalTexts))

export class RefusalLog {
  readonly #clock: Pick<Clock, 'now' | 'setTimer'>
  readonly #warn: (text: string) => void
  /** The addresses that were logged in this period, by reason. */
  readonly #logged = new Map<string, Set<string>>()
  #lines = 0
  #omitted = 0
  #cancelTimer: (() => void) | undefined
  #isClosed = false

  constructor(clock: Pick<Clock, 'now' | 'setTimer'>, warn: (text: string) => void) {
    this.#clock = clock
    this.#warn = warn
  }

  /** `reason` must hold nothing that the client sent, because even a name may be a mistyped password. */
  add(ip: string, reason: string, excess?: { kind: string; text: string }): void {
    if (this.#isClosed) return
    const clock = this.#clock
    this.#cancelTimer ??= clock.setTimer(clock.now() + periodMs, () => this.#endPeriod())
    const kind = excess?.kind ?? reason
    const addresses = this.#logged.get(kind) ?? new Set<string>()
    // The fixed reasons are few, so each gets its first line however many others were logged.
    const isCrowded = this.#lines >= maxLines && (addresses.size > 0 || !fixedReasons.has(reason))
    if (addresses.has(ip) || addresses.size >= maxLinesPerReason || isCrowded) {
      this.#omitted++
      return
    }
    this.#logged.set(kind, addresses.add(ip))
    this.#lines++
    this.#warn(
      `refused a client${ip && ` at ${ip}`}, because ${reason}${excess ? ` ${excess.text}` : ''}`,
    )
  }

  close(): void {
    this.#isClosed = true
    this.#cancelTimer?.()
  }

  #endPeriod(): void {
    const omitted = this.#omitted
    this.#logged.clear()
    this.#lines = 0
    this.#omitted = 0
    this.#cancelTimer = undefined
    if (omitted > 0) this.#warn(`further refusals of clients in the last minute: ${omitted}`)
  }
}
