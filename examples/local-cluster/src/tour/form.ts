/** Five processes find each other, bootstrap a cluster and elect a leader. */
import { latest } from './fleet.ts'
import { agreedLeader } from './leaders.ts'
import type { Stage } from './step.ts'

const peers = 5

export async function form({ fleet, screen, isSabotaged }: Stage): Promise<void> {
  screen.step(
    'form',
    `Start ${peers} processes with a cluster name and "expect: ${peers}". They find each other by multicast DNS on loopback.`,
  )
  const initialVoters = isSabotaged ? peers - 1 : peers
  const workers = Array.from({ length: initialVoters }, () => fleet.start(peers))
  const since = workers[0]?.startedAt ?? 0

  const formed = await fleet.observe(`${peers} peers bootstrap a cluster`, () =>
    latest(workers.map(({ readyAt }) => readyAt)),
  )
  const names = workers.map(({ name }) => name).sort()
  await fleet.answer(
    'each peer knows all five',
    Promise.all(workers.map((worker) => worker.ask({ type: 'members', names }))),
  )
  screen.observed(
    formed - since,
    'from a cold start to a running cluster; each peer knows all five',
  )

  const everyKey = await fleet.observe('every watch shows all five keys under /workers', () =>
    latest(workers.flatMap(({ here }) => names.map((name) => here.get(name)))),
  )
  screen.observed(
    everyKey - since,
    'each peer has a key under /workers; every watch shows all five',
  )

  const agreed = await fleet.observe('all five agree on the leader', () => agreedLeader(workers))
  screen.checked(`all five agree on the leader: ${agreed.leader}, in term ${agreed.term}`)
}
