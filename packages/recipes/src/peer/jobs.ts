import { type Jobs, realTime } from '@quorate/peer'
import { closingKey, type JobHazards, jobHazardsKey } from '@quorate/peer/stateless'
import type { RecipePeer } from '../arguments.ts'

/** Returns `peer.jobs`. An application's wrapper of a peer may lack it, and then never drains. */
export function jobsOf(peer: RecipePeer): Jobs {
  if (peer.jobs !== undefined) return peer.jobs
  const { signal } = new AbortController()
  return {
    draining: signal,
    drainDeadline: signal,
    begin: () => () => {},
    call: async <Result>(fn: () => Result): Promise<Awaited<Result>> => await fn(),
    enclosing: () => [],
    logger: undefined,
    time: realTime,
  }
}

/** Aborts when a shutdown begins. On a peer before 0.8.0, that is always the drain. */
export function closingOf(jobs: Jobs): AbortSignal {
  return (jobs as { readonly [closingKey]?: AbortSignal })[closingKey] ?? jobs.draining
}

/** Returns undefined for a peer before 0.4.0. */
export function hazardsOf(jobs: Jobs): JobHazards | undefined {
  return (jobs as { readonly [jobHazardsKey]?: JobHazards })[jobHazardsKey]
}
