/** The leader is killed while another peer writes. */
import { latest } from './fleet.ts'
import { agreedLeader } from './leaders.ts'
import { NotObserved } from './not-observed.ts'
import type { Stage } from './step.ts'
import { checkNothingLost, writeAtFollower } from './writes.ts'

export async function crash(stage: Stage): Promise<void> {
  const { fleet, screen } = stage
  const roles = await writeAtFollower(fleet, { recordsClaims: false })
  const { leader, term, others: survivors, writer } = roles
  const reader = survivors.find((survivor) => survivor !== writer)
  if (reader === undefined) throw new NotObserved('a second peer survives')
  screen.step('crash', `Kill the leader, ${leader.name}, with kill -9 while ${writer.name} writes.`)

  leader.mayEnd = true
  const since = leader.signal(stage.isSabotaged ? undefined : 'SIGKILL')
  const next = writer.ask({ type: 'next-write', after: since, laterThanTerm: term })

  const agreed = await fleet.observe('every survivor reports a new leader', () =>
    agreedLeader(survivors, term),
  )
  const named = `every survivor reports the new leader, ${agreed.leader} (term ${agreed.term})`
  screen.observed(agreed.at - since, named)
  const { acknowledgedAt } = await fleet.answer('the next write is acknowledged', next)
  screen.observed(acknowledgedAt - since, 'the next write is acknowledged')
  const gone = await fleet.observe(
    "every survivor's watch reports that the dead peer's key was deleted",
    () => latest(survivors.map((survivor) => survivor.gone.get(leader.name))),
  )
  screen.observed(
    gone - since,
    "every survivor's watch reports that the dead peer's key was deleted",
  )
  await checkNothingLost(stage, writer, reader)
}
