/** Pauses the leader, as a debugger or a suspended machine would. It is alive but unresponsive. */
import { setTimeout as delay } from 'node:timers/promises'
import { monotonicMs } from '../monotonic.ts'
import { agreedLeader } from './leaders.ts'
import { NotObserved } from './not-observed.ts'
import type { Stage } from './step.ts'
import { pausesBySignal, type WorkerProcess } from './worker-process.ts'
import { checkNothingLost, writeAtFollower } from './writes.ts'

/** The paused leader, which the next step resumes. */
export interface Paused {
  readonly worker: WorkerProcess
  readonly since: number
  /** The term in which it led. */
  readonly term: number
  /** When its successor was elected. */
  readonly electedAt: number
}

/** The shortest pause. It also lasts until the others have a new leader. */
const pauseMs = 1_500

export async function pause(stage: Stage): Promise<Paused> {
  const { fleet, screen } = stage
  const { leader, term, others, writer } = await writeAtFollower(fleet, { recordsClaims: true })
  const guard = others.find((other) => other !== writer)
  if (guard === undefined) throw new NotObserved('two peers are running besides the leader')
  const how = pausesBySignal ? 'SIGSTOP' : 'a blocking call'
  screen.step(
    'pause',
    `Pause the leader, ${leader.name}, with ${how}. It stops responding, but its sockets stay open.`,
  )

  if (pausesBySignal) {
    await fleet.answer(
      'a peer is ready to resume the leader if the tour dies',
      guard.ask({ type: 'guard', pid: leader.pid }),
    )
  }
  const since = stage.isSabotaged ? monotonicMs() : leader.pause()
  const next = writer.ask({ type: 'next-write', after: since, laterThanTerm: term })

  const agreed = await fleet.observe('every other peer reports a new leader', () =>
    agreedLeader(others, term),
  )
  const named = `every other peer reports the new leader, ${agreed.leader} (term ${agreed.term})`
  screen.observed(agreed.at - since, named)
  const { acknowledgedAt } = await fleet.answer('the next write is acknowledged', next)
  screen.observed(acknowledgedAt - since, 'the next write is acknowledged')
  await checkNothingLost(stage, writer, guard)
  await delay(Math.max(0, since + pauseMs - monotonicMs()))
  return { worker: leader, since, term, electedAt: agreed.electedAt }
}
