/**
 * Liveness and readiness checks that do not make an outage worse.
 *
 * A lost quorum affects all peers at once. If liveness failed then, an orchestrator would restart
 * them all, which erases an in-memory cluster. If readiness failed, it would take them all out of
 * the load balancer, and out of the DNS name through which they find each other. So by default both
 * checks describe only this process.
 */

import { type Peer, realTime } from '@quorate/peer'
import { checkPeer, isSignalled, requireFields, requireRule } from '@quorate/peer/internal'
import { type HttpHandler, handlerOf } from './http.ts'
import { isClosed } from './peer-argument.ts'

export interface HealthOptions {
  /**
   * Also fails readiness while this peer has no quorum. Use it only if the service can answer no
   * request without one.
   *
   * @default false
   */
  readonly requireQuorum?: boolean | undefined
}

export interface Health {
  /**
   * `starting` lasts until `peer.ready()` resolves. `stopping` begins with `stop()`, or with the signal
   * of `stopOnSignal`, but not with a plain `drain()`. A fatal error also leads to `stopped`.
   */
  readonly status: 'starting' | 'running' | 'stopping' | 'stopped'
  /** False only once the peer has stopped, because only then does a restart help. */
  readonly isLive: boolean
  /** True while the peer is `running`. */
  readonly isReady: boolean
  readonly hasQuorum: boolean
}

export interface HealthChecks {
  /** Returns the health, for servers with their own kind of response. It sends no message. */
  readonly check: () => Promise<Health>
  /** Answers 200 if `isLive` and otherwise 503, with the health as JSON. */
  readonly liveness: HttpHandler
  /** Answers 200 if `isReady` and otherwise 503, with the health as JSON. */
  readonly readiness: HttpHandler
}

/** @throws QuorateError ERR_QUORATE_OPTION */
export function healthChecks(peer: Peer, options: HealthOptions = {}): HealthChecks {
  checkPeer(peer)
  requireFields(undefined, options, ['requireQuorum'])
  const { requireQuorum = false } = options
  requireRule('requireQuorum', requireQuorum, typeof requireQuorum === 'boolean', 'true or false')
  const statusOf = statusReader(peer)
  const check = async (): Promise<Health> => {
    const status = await statusOf()
    const hasQuorum = peer.quorum.isAvailable
    const isReady = status === 'running' && (hasQuorum || !requireQuorum)
    return { status, isLive: status !== 'stopped', isReady, hasQuorum }
  }
  const handler = (field: 'isLive' | 'isReady') =>
    handlerOf(async () => {
      const health = await check()
      const body = `${JSON.stringify(health)}\n`
      return { statusCode: health[field] ? 200 : 503, contentType: 'application/json', body }
    })
  return { check, liveness: handler('isLive'), readiness: handler('isReady') }
}

/**
 * Derives the status from `peer.ready()`, which settles without I/O if the peer is ready or has
 * stopped. A `fatal` listener would silence the warning that a peer emits when it has none.
 */
function statusReader(peer: Peer): () => Promise<Health['status']> {
  let isAsking = false
  let wasReady = false
  let hasStopped = false
  const ask = async () => {
    isAsking = true
    try {
      await peer.ready()
      wasReady = true
    } catch {
      // A peer that was refused keeps trying.
      hasStopped = isClosed(peer)
    }
    isAsking = false
  }
  return async () => {
    if (!isAsking) void ask()
    await new Promise<void>((resolve) => realTime.setTimeout(resolve, 0))
    if (hasStopped) return 'stopped'
    if (isClosed(peer) || isSignalled(peer)) return 'stopping'
    return wasReady ? 'running' : 'starting'
  }
}
