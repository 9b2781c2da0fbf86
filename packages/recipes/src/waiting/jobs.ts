import { type Jobs, realTime } from 'quorate'
import type { RecipePeer } from '../arguments.ts'

/** Returns `peer.jobs`. An application's wrapper of a peer may lack it, and then never drains. */
export function jobsOf(peer: RecipePeer): Jobs {
  if (peer.jobs !== undefined) return peer.jobs
  const { signal } = new AbortController()
  const begin = () => () => {}
  return { draining: signal, drainDeadline: signal, begin, logger: undefined, time: realTime }
}
