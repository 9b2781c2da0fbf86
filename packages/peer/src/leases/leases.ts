/** Opens and resumes native leases, and creates the keys that they own. */
import { createHash, randomBytes } from 'node:crypto'
import { QuorateError } from '@quorate/kernel'
import {
  isLeaseTimeout,
  type KeyOperation,
  type LeaseAction,
  maxLeases,
  maxLeaseTimeoutMs,
  minLeaseTimeoutMs,
} from '@quorate/replicated-state'
import { type AbortOptions, checkOptions } from '../arguments/operation-arguments.ts'
import { requireRule } from '../arguments/rules.ts'
import { detached } from '../async/async-context.ts'
import { onAbort } from '../async/on-abort.ts'
import type { PeerHost } from '../contract/peer-host.ts'
import { leaseEndedError, stoppedError } from '../model/errors.ts'
import type { Session } from '../model/session.ts'
import type { Committed, Requests } from '../operations/requests.ts'
import { HeldLease, type Lease } from './lease.ts'
import { LeaseRenewer } from './lease-renewer.ts'

export interface LeaseOptions extends AbortOptions {
  /** How long the keys outlive the last renewal, from 100 ms to 24 hours. */
  readonly timeoutMs: number
}

interface LeaseClientOptions {
  readonly host: Pick<PeerHost, 'clock' | 'dispatch' | 'cluster'>
  readonly requests: Requests
  readonly session: Session
}

export class LeaseClient {
  readonly renewer: LeaseRenewer
  readonly #parts: LeaseClientOptions
  readonly #held = new WeakMap<Lease, HeldLease>()

  constructor(parts: LeaseClientOptions) {
    this.#parts = parts
    this.renewer = new LeaseRenewer(parts.host)
  }

  async open(options: LeaseOptions): Promise<Lease> {
    checkOptions(options, 'timeoutMs')
    const { timeoutMs, signal } = options
    const rule = `a whole number of milliseconds from ${minLeaseTimeoutMs} to ${maxLeaseTimeoutMs}`
    requireRule('timeoutMs', timeoutMs, isLeaseTimeout(timeoutMs), rule)
    const password = randomBytes(16).toString('hex')
    const action = { type: 'open', secret: hashOf(password), timeoutMs, wallMs: 0 } as const
    return await this.#hold(action, password, signal)
  }

  async resume(token: string, options: AbortOptions): Promise<Lease> {
    checkOptions(options)
    // A token is often read from a file, with a line break at its end.
    const match = typeof token === 'string' ? /^(\d{1,15})-([\da-f]{32})$/.exec(token.trim()) : null
    requireRule('token', '(not shown)', match !== null, "the text of a lease's token")
    const [, handle, password = ''] = match
    const secret = hashOf(password)
    const action = { type: 'attach', lease: Number(handle), secret, timeoutMs: 0 } as const
    return await this.#hold(action, password, options.signal)
  }

  /** Creates a key that the lease owns. */
  async create(
    lease: Lease,
    step: KeyOperation,
    signal: AbortSignal | undefined,
  ): Promise<Committed> {
    const held = this.#held.get(lease)
    requireRule(
      'lease',
      typeof lease,
      held !== undefined,
      'a lease that this peer opened or resumed',
    )
    const isPlain = step.type === 'create' && !step.container && step.ttlMs === undefined
    requireRule('lease', 'a lease', isPlain, 'left out for a container or a key with ttlMs')
    held.ended.signal.throwIfAborted()
    const { path, value, sequential = false } = step
    const action = { type: 'create', by: held.by, path, value, sequential } as const
    const committed = await this.#parts.requests.operate({ type: 'lease', action }, signal)
    const refusal = committed.lease?.refusal
    if (refusal !== undefined) {
      this.renewer.end(held, leaseEndedError(refusal === 'lease-moved' ? 'moved' : 'expired'))
      held.ended.signal.throwIfAborted()
    }
    return committed
  }

  async #hold(
    action: LeaseAction,
    password: string,
    signal: AbortSignal | undefined,
  ): Promise<Lease> {
    const { host, requests } = this.#parts
    const operation = { type: 'lease', action } as const
    const { lease: outcome } = await requests.operate(operation, signal)
    if (outcome?.refusal === 'too-many-leases') {
      const text = `the cluster has ${maxLeases} leases, which is its limit; release some first`
      throw new QuorateError('ERR_QUORATE_TOO_MANY_LEASES', text, { limit: maxLeases })
    }
    if (outcome?.granted === undefined) throw leaseEndedError('expired')
    if (requests.isStopped) throw stoppedError()
    signal?.throwIfAborted()
    const held = new HeldLease(outcome.granted, host.clock)
    detached(() => this.renewer.add(held))
    const removeListener = signal && onAbort(signal, () => this.renewer.end(held, signal.reason))
    await held.confirmed.finally(removeListener)
    held.ended.signal.throwIfAborted()
    const lease = this.#handleOf(held, `${held.by.lease}-${password}`)
    this.#held.set(lease, held)
    return lease
  }

  #handleOf(held: HeldLease, token: string): Lease {
    const { host, requests, session } = this.#parts
    const { signal } = held.ended
    const release = async (options: AbortOptions = {}) => {
      checkOptions(options)
      if (signal.aborted) return
      this.renewer.end(held, leaseEndedError('released'))
      const action = { type: 'close', by: held.by } as const
      await requests.operate({ type: 'lease', action }, options.signal)
    }
    return {
      // A getter keeps the secret out of `console.log`.
      get token() {
        return token
      },
      timeoutMs: held.timeoutMs,
      get isHeld() {
        // A recovery or a new cluster waits only for sessions, so a lease counts only beside one.
        return !signal.aborted && held.leftMs(host.clock) > 0 && session.isHeld
      },
      signal,
      release,
      [Symbol.asyncDispose]: () => release(),
    }
  }
}

function hashOf(password: string): string {
  return createHash('sha256').update(password).digest('base64')
}
