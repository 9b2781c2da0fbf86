import type { Jobs } from '@quorate/peer'
import { closingKey, type JobHazards, jobHazardsKey } from '@quorate/peer/stateless'

/** Aborts when a shutdown begins. */
export function closingOf(jobs: Jobs): AbortSignal {
  return Reflect.get(jobs, closingKey)
}

export function hazardsOf(jobs: Jobs): JobHazards | undefined {
  return (jobs as { readonly [jobHazardsKey]?: JobHazards })[jobHazardsKey]
}
