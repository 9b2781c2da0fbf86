/** The paused leader resumes and detects on its own that its lease has expired. */
import { monotonicMs } from '../monotonic.ts'
import type { Claims } from '../orders/claims.ts'
import { latest } from './fleet.ts'
import { agreedLeader } from './leaders.ts'
import { NotObserved } from './not-observed.ts'
import type { Paused } from './pause.ts'
import type { Stage } from './step.ts'
import { pausesBySignal } from './worker-process.ts'
import { count } from './writes.ts'

export async function wake(
  stage: Stage,
  { worker, since: stoppedAt, term, electedAt }: Paused,
): Promise<void> {
  const { fleet, screen } = stage
  const others = fleet.running.filter((other) => other !== worker)
  const how = pausesBySignal ? 'SIGCONT' : 'a return from the call'
  screen.step(
    'wake',
    `Resume the old leader, ${worker.name}, with ${how}. It continues where it was paused.`,
  )

  const wokenAt = stage.isSabotaged ? monotonicMs() : worker.resume()
  const stepped = await fleet.observe(`${worker.name} reports the new leader`, () =>
    agreedLeader(fleet.running, term),
  )
  screen.observed(
    stepped.at - wokenAt,
    `it has stepped down on its own and follows ${stepped.leader}`,
  )

  const claims = await fleet.answer(
    'it returns its recorded claims',
    worker.ask({ type: 'claims' }),
  )
  const { lastClaimAt, leaseEndedAt } = requireHonest(claims, term, electedAt)
  const times = [
    `last claim to lead at ${after(stoppedAt, lastClaimAt)}`,
    `lease expired at ${after(stoppedAt, leaseEndedAt)}`,
    `successor elected at ${after(stoppedAt, electedAt)}`,
  ]
  screen.checked(`${count(claims.looks)} samples of isLeader: never true after its lease expired`)
  screen.checked(`measured from ${pausesBySignal ? 'SIGSTOP' : 'the pause'}: ${times.join(', ')}`)

  // On a slow machine, the pause can outlast the session. The worker then registers again.
  const createdAt = await fleet.observe('every watch shows its key under /workers', () =>
    latest(others.map(({ here }) => here.get(worker.name))),
  )
  screen.checked(
    createdAt < stoppedAt
      ? 'its session survived the pause: its key under /workers was never deleted'
      : `its session expired in a pause of ${after(stoppedAt, wokenAt)}; it has created its key again`,
  )
}

/** Checks a former leader's recorded claims. Throws if it ever claimed to lead too late. */
function requireHonest(
  { stretches, late }: Claims,
  term: number,
  electedAt: number,
): { lastClaimAt: number; leaseEndedAt: number } {
  const last = stretches.findLast((stretch) => stretch.isLeader && stretch.term === term)
  if (last?.leaseUntil === undefined) throw new NotObserved('its recorded claims show that it led')
  if (late > 0)
    throw new NotObserved('it never claimed to lead after its lease expired', `${late} times`)
  if (last.to >= electedAt) {
    const instead = `it did so ${after(electedAt, last.to)} after that`
    throw new NotObserved('it made its last claim before the next leader was elected', instead)
  }
  return { lastClaimAt: last.to, leaseEndedAt: last.leaseUntil }
}

function after(from: number, to: number): string {
  return `${(to - from).toFixed(0)} ms`
}
