/** The list marks replicas for deletion some time before they stop (cluster/src/autopilot/peer-facts.ts). */
import { addressAt } from '../../auto/orchestrator.ts'
import { Stage } from '../../auto/stage.ts'
import type { SimulatedPeer } from '../../peer.ts'
import type { Scenario } from '../scenario.ts'

function mark({ list }: Stage, peers: readonly SimulatedPeer[]): void {
  for (const peer of peers) list.ending.add(addressAt(peer))
}

function addReady(stage: Stage): SimulatedPeer {
  const added = stage.run.orchestrator.add()
  stage.script.until('the new replica runs', () => added.run !== undefined, 2_000)
  stage.script.settle()
  return added
}

/** Their proxies end, so that they cannot take part in a graceful stop. */
function markAndLose(stage: Stage, marked: readonly SimulatedPeer[]): void {
  const { script } = stage
  const staying = [...stage.run.orchestrator.replicas].filter((one) => !marked.includes(one))
  const all = [...marked, ...staying]
  const sessions = () => all.map((peer) => script.of(peer).state.session?.handle).join()
  const before = sessions()
  mark(stage, marked)
  const hasMoved = (peer: SimulatedPeer) =>
    !marked.some(({ id }) => script.of(peer).state.committedVoters.includes(id))
  script.until('no marked replica votes', () => staying.every(hasMoved), 3_000)
  script.run(1_000)
  script.check(sessions() === before, 'all replicas keep their sessions')
  for (const peer of marked) peer.crash({ losesPower: true })
  stage.run.steadiness.isDue = true
  script.run(5_000)
  stage.delist(...marked)
  stage.expectHealing()
  script.check(script.marks('auto-recovered') === 0, 'there was no recovery')
}

export const updateWithProxies: readonly Scenario[] = [1, 2, 3].map((replicas) => ({
  name: `each of ${replicas} replicas hands its vote on when an update marks it for deletion`,
  run: (begin) => {
    const stage = new Stage(begin, { replicas, lagMs: 0 })
    for (const old of stage.replicas) {
      addReady(stage)
      markAndLose(stage, [old])
      stage.run.steadiness.isDue = false
    }
  },
}))

export const scaleDownWithProxies: Scenario = {
  name: 'a leader and a voter that are marked for deletion leave the votes to the third replica',
  run: (begin) => {
    const stage = new Stage(begin, { lagMs: 0 })
    markAndLose(stage, stage.replicas.slice(0, 2))
  },
}

export const firstTransferFails: Scenario = {
  name: 'a leader that is marked for deletion tries again soon when its transfer fails',
  run: (begin) => {
    const stage = new Stage(begin, { replicas: 1, lagMs: 0 })
    const { script, replicas } = stage
    const heir = addReady(stage)
    const answer = script.hold({ from: heir, when: 'prepared' })
    mark(stage, replicas)
    script.until(
      'the new replica is ready to lead',
      () => script.marks('transfer-ready') > 0,
      3_000,
    )
    script.run(400)
    answer.release()
    script.until('the new replica is the only voter', () => heir.voters?.join() === heir.id, 2_000)
  },
}

export const lateHeir: Scenario = {
  name: 'replicas that are all marked for deletion keep their votes until an unmarked one joins',
  run: (begin) => {
    const stage = new Stage(begin, { lagMs: 0 })
    const { script, replicas } = stage
    mark(stage, replicas)
    script.run(20_000)
    script.check(script.marks('voter-removed') === 0, 'all three vote')
    script.check(script.leader() === replicas[0], 'the leader stays')
    // The cluster does not settle first, because the transfer follows the join at once.
    const heir = stage.run.orchestrator.add()
    script.until('the new replica runs', () => heir.run !== undefined, 2_000)
    script.until('the new replica is the only voter', () => heir.voters?.join() === heir.id, 3_000)
  },
}

export const markedDiskStays: Scenario = {
  name: 'a replica with a disk keeps its vote when it is marked for deletion',
  run: (begin) => {
    const stage = new Stage(begin, { lagMs: 0, store: 'durable' })
    mark(stage, stage.replicas.slice(1))
    stage.script.run(5_000)
    stage.script.check(stage.script.marks('voter-removed') === 0, 'all three vote')
  },
}
