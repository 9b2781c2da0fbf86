/** The one place that decides whether a group of peers is large enough to overload itself. */

/** The links, gossip and retries of this many peers together are too few to overload one of them. */
const maxSmallGroup = 8

/** Beyond this, a lost message would cost a noticeable part of a session. */
const maxRetryFactor = 4

export function isLargeGroup(peers: number): boolean {
  return peers > maxSmallGroup
}

/**
 * How many times longer a peer waits before it repeats a request. A slow leader then gets no more
 * retries than it would from a small group.
 */
export function retryFactorOf(peers: number): number {
  return Math.min(Math.max(1, peers / maxSmallGroup), maxRetryFactor)
}
