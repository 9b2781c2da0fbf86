/**
 * Each libp2p layer under a stream dispatches an event for every completed write, even without
 * listeners.
 *
 * This patch saves about 6% of a cluster's CPU time per pipelined write, and 3% per sequential
 * write. Both figures are within the noise of the measurement (docs/explanation/performance.md).
 */
import { required } from './required.ts'

/** Every libp2p stream and connection has these members. */
interface Emitter {
  listenerCount?: (type: string) => number
  safeDispatchEvent?: (type: string, detail?: object) => boolean
}

/** Patches an emitter to create only events that have a listener. */
export function withoutUnheardEvents<T extends object>(target: T): T {
  const emitter: Emitter = target
  const dispatch = required(emitter.safeDispatchEvent, 'safeDispatchEvent').bind(target)
  const count = required(emitter.listenerCount, 'listenerCount').bind(target)
  emitter.safeDispatchEvent = (type, detail) => count(type) === 0 || dispatch(type, detail)
  return target
}
