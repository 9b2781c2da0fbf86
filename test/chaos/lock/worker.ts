/**
 * A process that acquires the lock repeatedly and reports when it believed that it held it. The
 * runner injects the faults.
 */
import { randomInt } from 'node:crypto'
import { setTimeout as delay } from 'node:timers/promises'
import { type Held, type Lock, lock } from '@quorate/recipes'
import { monotonicMs } from '@quorate/test-support/monotonic'
import { block, type ProcessContext, runProcess } from '../process.ts'
import type { Report, Section } from './section.ts'

/** A longer event-loop iteration is a stall, which delays timers and signals. */
const stallMs = 60
/** After a stall, the peer must process its backlog before a signal can fire. */
const afterStallMs = 300
const reportEveryMs = 15

await runProcess<Report>(async (processContext) => {
  const contended = lock(processContext.peer, 'contended')
  for (let count = 1; !processContext.phases.stop.aborted; count++)
    await once(contended, processContext, count)
})

/** Acquires the lock in a randomly chosen way and runs one critical section. */
async function once(
  contended: Lock,
  processContext: ProcessContext<Report>,
  count: number,
): Promise<void> {
  const over = processContext.phases.stop
  const chance = randomInt(10)
  let held: Held | undefined
  if (chance < 2) held = await contended.tryAcquire({ signal: over })
  else {
    // Some attempts time out, and must then not block the queue.
    const patience = AbortSignal.timeout(chance < 4 ? randomInt(1, 400) : 60_000)
    const signal = AbortSignal.any([over, patience])
    held = await contended.acquire({ signal }).catch((error) => {
      if (error !== patience.reason) throw error
      return undefined
    })
  }
  if (held === undefined) await delay(randomInt(1, 50))
  else {
    await section(held, processContext, count)
    await held.release({ signal: over })
  }
}

async function section(
  held: Held,
  processContext: ProcessContext<Report>,
  count: number,
): Promise<void> {
  const { made, report } = processContext
  // Ignoring the deadline is detectable only in a long section that polls `isHeld`.
  const ignoresDeadline = made.sabotage === 'deadline'
  const by = ignoresDeadline || randomInt(2) === 0 ? 'isHeld' : 'signal'
  const minChecks = ignoresDeadline ? 100 : 10
  const id = `${made.name}.${made.run}.${count}`
  const token = made.sabotage === 'token' ? 7n : held.fencingToken
  let firstAt: number | undefined
  let reportedAt = 0
  let reported: Section | undefined
  let isLost = false
  let before = monotonicMs()
  let stalledAt = Number.NEGATIVE_INFINITY
  // Count checks and not time, so that the section continues after a stop of any length.
  for (let looks = randomInt(minChecks, 150); looks > 0 || processContext.isToStay(); looks--) {
    const lastAt = monotonicMs()
    if (lastAt - before > stallMs) stalledAt = lastAt
    before = lastAt
    const isHeld = by === 'isHeld' ? ignoresDeadline || held.isHeld : !held.signal.aborted
    isLost = !isHeld
    if (isLost || processContext.phases.stop.aborted) break
    firstAt ??= monotonicMs()
    // The signal may legitimately be late just after a stall.
    const isReliable = by === 'isHeld' || lastAt - stalledAt > afterStallMs
    // Report from the second check on: the process may be stopped before it reads `firstAt`.
    if (isReliable && lastAt > firstAt) {
      reported = { id, worker: made.name, token, by, firstAt, lastAt, isLost }
      if (lastAt - reportedAt > reportEveryMs) {
        reportedAt = lastAt
        report({ type: 'section', section: reported })
      }
    }
    // Leave a gap between the check and the write, in which a fault may occur.
    if (randomInt(10) === 0) block(randomInt(1, 20))
    if (randomInt(4) === 0) report({ type: 'write', section: id, token })
    await delay(2)
  }
  if (reported !== undefined) report({ type: 'section', section: { ...reported, isLost } })
  report({ type: 'left', section: id })
}
