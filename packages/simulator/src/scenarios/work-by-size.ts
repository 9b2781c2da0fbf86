/**
 * Counts the steps of the leader and of the median learner in a start, at rest and in a failover.
 * As a program, it prints them for the sizes in its arguments.
 */
import type { SimulatedPeer } from '../peer.ts'
import type { ProcessRun } from '../process-run.ts'
import { awaitSessions, type Begin, large } from './large-clusters.ts'
import { Script } from './script.ts'

export interface Work {
  readonly leader: number
  readonly learner: number
}

/** `start`: 15 s from the joins. `rest`: one second. `failover`: 6 s from the leader's crash. */
export function workOf(begin: Begin, size: number): Record<'start' | 'rest' | 'failover', Work> {
  const script = begin({ ...large, expect: 5, store: 'memory' })
  const { simulation } = script
  script.bootstrap()
  const steps = new Map<ProcessRun, number>()
  simulation.watch({
    onStep: (run) => steps.set(run, (steps.get(run) ?? 0) + 1),
    onNotice: (_, notice) => {
      if (notice.type === 'session' && notice.status === 'expired') simulation.count('session-lost')
    },
  })
  const measure = (forMs: number, seconds: number, act = (): void => {}): Work => {
    const endsAt = script.now + forMs
    steps.clear()
    act()
    script.run(Math.max(0, endsAt - script.now))
    const leader = script.leader() as SimulatedPeer
    const of = ({ run }: SimulatedPeer): number => (run ? (steps.get(run) ?? 0) / seconds : 0)
    const learners = script.peers.filter(({ id }) => !leader.voters?.includes(id)).map(of)
    return {
      leader: of(leader),
      learner: learners.sort((a, b) => a - b)[learners.length >> 1] ?? 0,
    }
  }
  const start = measure(15_000, 1, () => {
    script.startMany(size - 5, { hasBootstrap: false })
    awaitSessions(script)
  })
  script.run(5_000)
  const rest = measure(5_000, 5)
  const failover = measure(6_000, 1, () => script.crash(script.settle()))
  script.check(script.marks('session-lost') === 0, 'no session was lost')
  return { start, rest, failover }
}

if (import.meta.main) {
  for (const size of process.argv.slice(2).map(Number)) {
    const work = workOf((setting) => new Script(setting), size)
    console.log(`${size} peers: ${JSON.stringify(work)}`)
  }
}
