/** Deletes the failed items beyond a worker's `keepFailed`. */
import { OperationAbandonedError, type RealTimer } from '@quorate/peer'
import { JobReporter } from '../../jobs/reporter.ts'
import { capacityRetryMs } from '../../keys/outcomes.ts'
import { confirmClock, dueClockOf } from '../../peer/due-clock.ts'
import type { KeyPeer } from '../../peer/key-peer.ts'
import { pauseOn } from '../../waiting/pause.ts'
import { Waiter } from '../../waiting/waiter.ts'
import { warn } from '../../warning.ts'
import { portOf, type QueueAddress } from '../address.ts'
import type { KeepFailed } from './options.ts'

/** A long wait reads the wall clock this often, because it may be set meanwhile. */
const maxSleepMs = 3_600_000

const warningPauseMs = 60_000

/** Runs until `signal` aborts or the peer stops. Never rejects. */
export async function keepTrimming(
  { peer, path, name }: QueueAddress & { readonly name: string },
  keep: KeepFailed,
  signal: AbortSignal,
): Promise<void> {
  const { state, jobs } = peer
  const [port, clock] = [portOf(peer), dueClockOf(peer)]
  const { count = Number.POSITIVE_INFINITY, ms } = keep
  const waiter = new Waiter({ time: jobs.time, signal, isContinuous: true })
  using _watch = { [Symbol.dispose]: port.watch(path, waiter.wake) }
  using deletions = deletionWarnings(peer, name, keep)
  const isOver = () => signal.aborted || state.session.status === 'closed'
  const trim = (count: number | undefined, until: number | undefined) =>
    port.submit(path, { type: 'trim', count, until }, { signal })
  let hasWarned = false
  while (!isOver()) {
    try {
      // One wrong wall clock must not delete items early.
      if (ms !== undefined && port.get(path)?.failed.size) await confirmClock(clock, signal)
      const { first, size = 0 } = port.get(path)?.failed ?? {}
      const until = ms === undefined ? undefined : Math.floor(clock.now()) - ms
      const leftMs = first === undefined || until === undefined ? undefined : first.time - until
      if (leftMs !== undefined && leftMs <= 0) await trim(undefined, until)
      else if (size > count) deletions.add((await trim(count, undefined)).dropped.length)
      else await waiter.wait({ afterMs: leftMs && Math.min(leftMs, maxSleepMs) })
    } catch (err) {
      if (isOver()) return
      if (!hasWarned && !(err instanceof OperationAbandonedError)) {
        hasWarned = true
        warn(peer, `${path}: a worker cannot delete failed items, and keeps trying`, { err })
      }
      await pauseOn(jobs.time, capacityRetryMs, signal)
    }
  }
}

/** Warns of the items that `count` has deleted: at once, and then with their sum after each pause. */
function deletionWarnings(
  peer: KeyPeer,
  name: string,
  keep: KeepFailed,
): Disposable & { readonly add: (count: number) => void } {
  const { time } = peer.jobs
  let count = 0
  let pause: RealTimer | undefined
  const report = () => {
    time.clearTimeout(pause)
    pause = undefined
    if (count === 0) return
    const text = `deleted ${count} failed item${count === 1 ? '' : 's'} beyond keepFailed.count (${keep.count}); to keep them for a retry, limit their age with keepFailed.ms instead`
    new JobReporter(peer, 'queue', name).warn(text, { count })
    count = 0
    pause = time.setTimeout(report, warningPauseMs)
  }
  return {
    add(more) {
      count += more
      if (pause === undefined) report()
    },
    [Symbol.dispose]() {
      report()
      time.clearTimeout(pause)
    },
  }
}
