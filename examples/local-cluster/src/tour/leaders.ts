/** The leader, as the workers report it. */
import { type Fleet, latest } from './fleet.ts'
import { NotObserved } from './not-observed.ts'
import type { WorkerProcess } from './worker-process.ts'

export interface Agreed {
  /** When the last worker reported this leader. */
  readonly at: number
  /** When the leader reported itself, which it does as soon as it is elected. */
  readonly electedAt: number
  readonly leader: string
  readonly term: number
}

/** The leader that all of these workers report, if it is one of them and its term is later than `afterTerm`. */
export function agreedLeader(workers: readonly WorkerProcess[], afterTerm = 0): Agreed | undefined {
  const { leader, term } = workers[0]?.named ?? { leader: undefined, term: 0 }
  if (leader === undefined || term <= afterTerm) return undefined
  const sights = workers.map(({ named }) =>
    named?.leader === leader && named.term === term ? named.at : undefined,
  )
  const at = latest(sights)
  const electedAt = workers.find(({ name }) => name === leader)?.named?.at
  return at === undefined || electedAt === undefined ? undefined : { at, electedAt, leader, term }
}

export interface Leadership {
  readonly leader: WorkerProcess
  readonly term: number
  readonly others: readonly WorkerProcess[]
}

/** Returns the current leader's process and all the other processes. */
export async function currentLeadership(fleet: Fleet): Promise<Leadership> {
  const { leader: name, term } = await fleet.observe('all peers agree on the leader', () =>
    agreedLeader(fleet.running),
  )
  const leader = fleet.running.find((worker) => worker.name === name)
  if (leader === undefined) throw new NotObserved(`the reported leader, ${name}, is running`)
  return { leader, term, others: fleet.running.filter((worker) => worker !== leader) }
}
