import { type Jobs, realTime } from '@quorate/peer'
import { type JobHazards, jobHazardsKey } from '@quorate/peer/stateless'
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

/** Returns undefined for a peer before 0.4.0. */
export function hazardsOf(jobs: Jobs): JobHazards | undefined {
  return (jobs as { readonly [jobHazardsKey]?: JobHazards })[jobHazardsKey]
}
