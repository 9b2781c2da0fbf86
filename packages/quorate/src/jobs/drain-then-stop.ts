/**
 * What `stopOnSignal` does to one peer. The signal listener may belong to an earlier release, which
 * knows only `stop()`, so the drain happens here and not in the listener.
 */
import { QuorateError } from '@quorate/kernel'
import type { Peer } from '../peer.ts'
import { processWide } from '../process-wide.ts'

const drains = processWide('signalDrains', () => new Set<Promise<unknown>>())

export async function drainThenStop(peer: Peer, timeoutMs: number | undefined): Promise<void> {
  const drained = peer.drain({ timeoutMs })
  // The listener of every release ignores an uncaught error that has this cause.
  const cause = new QuorateError('ERR_QUORATE_STOPPED', 'the process received a signal to stop')
  peer.jobs.draining.reason.cause ??= cause
  drains.add(drained)
  await drained
  drains.delete(drained)
  // A job of another peer in this process may still use this one.
  await Promise.all(drains)
  await peer.stop()
}
