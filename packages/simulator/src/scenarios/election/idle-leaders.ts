/** The leader has no `whileLeading` (V2). Guards cluster/src/autopilot/idle-leader.ts. */
import type { SimulatedPeer } from '../../peer.ts'
import { dispatch } from '../../process-run.ts'
import { LeaderWork } from '../../workload/leader-work.ts'
import type { Scenario } from '../scenario.ts'
import type { Script } from '../script.ts'

function workOn(script: Script, peers: SimulatedPeer[], plain?: SimulatedPeer): LeaderWork {
  const otherwise = (peer: SimulatedPeer) => (peer === plain ? 'never' : 'none')
  return new LeaderWork(script.simulation, (one) =>
    peers.includes(one) ? 'active' : otherwise(one),
  )
}

function checkStays(script: Script, leader = script.settle(), forMs = 20_000): void {
  const state = () => `${script.of(leader).election.term} ${leader.voters}`
  const before = state()
  script.run(forMs)
  script.check(script.leader() === leader && state() === before, 'the leader and the voters stay')
}

function handle(script: Script, peer: SimulatedPeer): void {
  dispatch(script.runOf(peer), { type: 'take-broadcasts', since: 0 })
}

export const idleLeaderGivesWay: Scenario = {
  name: 'a leader without work gives way once, after two seconds',
  run: (begin) => {
    const script = begin({})
    const { leader, others } = script.bootstrap()
    const work = workOn(script, others)
    handle(script, leader)
    checkStays(script, leader, 1_000)
    work.check(2_000)
    checkStays(script)
    script.check(work.warned.length === 0, 'no peer warns')
    script.conclude()
  },
}

export const idleLeaders: Scenario[] = [
  ...[8_000, 1_000].map(
    (workMs): Scenario => ({
      name: `a third voter without work gives way after each crash of the working replica, ${workMs} ms apart`,
      run: (begin) => {
        const script = begin({ priorities: [0, 0, 0] })
        const { leader: third, others } = script.bootstrap()
        const work = workOn(script, others, third)
        work.check(3_000)
        for (let n = 0; n < 5; n++) {
          script.run(workMs)
          const working = script.settle()
          script.crash(working)
          script.run(300)
          working.start()
          const winner = script.settle()
          if (winner !== third) script.transfer(winner, third)
          script.until('the third voter leads', () => script.leader() === third, 1_000)
          work.check(6_000)
        }
      },
    }),
  ),
  {
    name: 'only a leader without an application gives way to handlers',
    run: (begin) => {
      const script = begin({})
      const { leader, others } = script.bootstrap()
      handle(script, others[0])
      checkStays(script, leader, 6_000)
      workOn(script, [], leader)
      script.failover(leader, 1_000)
      handle(script, others[1])
      checkStays(script, others[0])
    },
  },
  {
    name: 'the leadership does not go round among voters with handlers but no application',
    run: (begin) => {
      const script = begin({})
      script.bootstrap()
      for (const peer of script.peers) handle(script, peer)
      new LeaderWork(script.simulation, () => 'never')
      checkStays(script)
    },
  },
  {
    name: 'work at a learner or a lower priority moves nothing, and warns once',
    run: (begin) => {
      const script = begin({ priorities: [0, 0, -1], voters: 3 })
      script.bootstrap()
      script.start({ hasBootstrap: true })
      script.run(3_000)
      const work = workOn(script, script.peers.slice(2))
      checkStays(script, undefined, 4_000)
      script.check(work.warned.length === 0, 'no peer warns before a safety period')
      checkStays(script)
      script.check(work.warned.length === 2 && new Set(work.warned).size === 2, 'both warn once')
    },
  },
  {
    name: 'draining leaders prefer a voter with work, and never get the leadership back',
    run: (begin) => {
      const script = begin({})
      const { leader, others } = script.bootstrap()
      const [plain, replica] = others
      const work = workOn(script, [leader, replica], plain)
      for (const peer of [leader, replica]) handle(script, peer)
      for (const [from, to] of [
        [leader, replica],
        [replica, plain],
      ] as const) {
        script.run(1_000)
        dispatch(script.runOf(from), { type: 'leader-work', status: 'draining' })
        script.failover(from, 1_000)
        checkStays(script, to, 10_000)
      }
      script.check(work.warned.length === 0, 'no peer warns')
    },
  },
  {
    name: 'a voter whose work stalls it gets the leadership ever more rarely',
    run: (begin) => {
      const script = begin({})
      const [worker] = script.bootstrap().others
      workOn(script, [worker])
      const waits = [1, 2, 3, 4].map(() => {
        const waitedMs = script.until('it leads', () => script.leader() === worker, 120_000)
        script.run(100)
        script.pause(worker)
        script.run(1_200)
        script.resume(worker)
        return waitedMs
      })
      const [, second = 0, , fourth = 0] = waits
      script.check(fourth > 3 * second, `the waits grow: ${waits}`)
    },
  },
]
