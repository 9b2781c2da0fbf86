/** What `stopOnSignal` does to one peer. */
import { QuorateError } from '@quorate/kernel'
import { processWide } from '../async/process-wide.ts'
import { realTime } from '../async/real-time.ts'
import { withinOn } from '../async/within.ts'
import { beforeStopMs } from '../jobs/before-stop.ts'
import { defaultDrainMs } from '../jobs/drain-options.ts'
import type { RunningJobs } from '../jobs/running-jobs.ts'
import type { PeerOptions } from '../options/peer-options.ts'
import type { Peer } from '../peer.ts'
import { isExiting } from '../worker/main/before-exit.ts'
import { callInOrder, type Warn } from './call-in-order.ts'
import type { Closers } from './closers.ts'
import { exitDelay, isNextServer } from './exit-delay.ts'

type StopOptions = Exclude<PeerOptions['stopOnSignal'], boolean | undefined>

interface Extras {
  readonly closers?: Closers | undefined
  /** Whether the signal of `leaveOn` has arrived, which it may do during the drain. */
  readonly isLeaving?: () => boolean
  readonly warn?: Warn
}

/** The time after a drain's deadline: 5 s for late jobs, and 30 s for `stop()` without all voters. */
const afterDeadlineMs = 35_000

/** The time for all functions of `afterDrain`. */
const afterDrainMs = 5_000

/** The longest time that `isForGood` takes: the timeout of `isScaledAway`. */
const askingMs = 5_000

/** How long the servers stay open for the withdrawal of services, which needs a quorum. */
const maxWithdrawalMs = 1_000

const drains = processWide('signalDrains', () => new Set<Promise<unknown>>())
const cleanups = processWide('signalCleanups', () => new Set<Promise<unknown>>())
const signalled = processWide('signalledPeers', () => new WeakSet<object>())

/** Whether a signal has told this peer to stop, so that the process is about to end. */
export function isSignalled(peer: Peer): boolean {
  return signalled.has(peer)
}

/**
 * Runs within the signal's first listener, and so before a framework's handler can exit. `ended`
 * resolves when the peer has closed its ports, before any caller of `stop()` resumes. `isForGood`
 * tells whether the peer's storage will not come back, and never rejects.
 */
export async function drainThenStop(
  peer: Peer,
  { drainMs, delayExit = isNextServer(), afterDrain = [] }: StopOptions,
  ended: Promise<void>,
  isForGood?: () => Promise<boolean>,
  { closers, isLeaving, warn = () => {} }: Extras = {},
): Promise<void> {
  signalled.add(peer)
  const hasCleanup = afterDrain.length > 0
  const extraMs = (hasCleanup ? afterDrainMs : 0) + (isForGood ? askingMs : 0)
  const limitMs = (drainMs ?? defaultDrainMs) + afterDeadlineMs + extraMs
  const release = delayExit ? exitDelay.hold(limitMs + beforeStopMs(peer.jobs)) : undefined
  if (!delayExit) void ended.then(warnOnExit(peer))
  try {
    const end = closers || hasCleanup ? (peer.jobs as RunningJobs).beginOtherWork() : undefined
    // The work of another peer in this process may still use this one, or what `afterDrain` closes.
    const drained = awaitAmong(drains, closeThenDrain(peer, drainMs, closers))
    const cleaned = hasCleanup ? drained.then(() => cleanUp(afterDrain, warn, closers)) : drained
    await awaitAmong(cleanups, cleaned).finally(end)
    const leaves = isLeaving?.() || (await isForGood?.()) || isLeaving?.()
    await (leaves ? peer.leave() : peer.stop())
  } finally {
    // Let the application's code that awaited the peer run before the exit.
    if (release !== undefined) realTime.setTimeout(release, 0)
  }
}

/** Waits for `own`, and then for the promises that other peers have added to `all`. */
async function awaitAmong(all: Set<Promise<unknown>>, own: Promise<unknown>): Promise<void> {
  all.add(own)
  await own.finally(() => all.delete(own))
  await Promise.all(all)
}

async function closeThenDrain(
  peer: Peer,
  timeoutMs: number | undefined,
  closers?: Closers,
): Promise<void> {
  const jobs = peer.jobs as RunningJobs
  const drainMs = timeoutMs ?? defaultDrainMs
  if (closers !== undefined) {
    jobs.beginClosing(drainMs)
    markAsStop(jobs.closing.reason)
    const { withdrawals } = jobs
    const waitMs = withdrawals.size > 0 ? Math.min(maxWithdrawalMs, Math.floor(drainMs / 10)) : 0
    if (waitMs > 0) await withinOn(realTime, waitMs, Promise.allSettled(withdrawals))
    await closers.close(Math.floor(drainMs / 2) - waitMs)
  }
  const drained = peer.drain({ timeoutMs: closers === undefined ? timeoutMs : undefined })
  markAsStop(jobs.draining.reason)
  await Promise.all([drained, closers?.finish(Math.ceil(drainMs / 2))])
}

function cleanUp(functions: readonly (() => unknown)[], warn: Warn, closers?: Closers) {
  closers?.cutOff()
  const inJob = 'do longer work in a job'
  const advice = () =>
    closers?.advice(inJob) ?? `${inJob}, and end streams and WebSockets in stopOnSignal.close`
  const lateText = () =>
    `has not ended within the ${afterDrainMs} ms that these functions have in all, so the peer stops; ${advice()}`
  return callInOrder('afterDrain', functions, { limitMs: afterDrainMs, lateText, warn })
}

/** The signal listener ignores an uncaught error that has this cause. */
function markAsStop(reason: Error): void {
  reason.cause ??= new QuorateError('ERR_QUORATE_STOPPED', 'the process received a signal to stop')
}

/** Warns if the process exits before the returned function is called. */
function warnOnExit(peer: Peer): () => void {
  const warn = () => {
    // A second signal also calls this listener, and `delayExit` would not help then.
    if (!isExiting()) return
    const text =
      'the process exits before its peer has stopped, so the cluster sees a crash; set ' +
      'stopOnSignal: { delayExit: true }, or await peer.drain() and peer.stop() before process.exit()'
    peer.jobs.logger?.warn({ peer: peer.name }, text)
  }
  process.once('exit', warn)
  return () => process.off('exit', warn)
}
