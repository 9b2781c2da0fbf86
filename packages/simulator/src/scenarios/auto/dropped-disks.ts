/** A cluster that returns from its disks while the list has dropped its running replacement (A1). */
import { Stage } from '../../auto/stage.ts'
import { holds } from '../../checkers/auto/holders.ts'
import type { SimulatedPeer } from '../../peer.ts'
import type { Scenario } from '../scenario.ts'

/** Ends all replicas, and returns a replica that has bootstrapped on an empty disk and left the list. */
function replaceAndDrop(stage: Stage): SimulatedPeer {
  const { script, replicas } = stage
  for (const peer of replicas) peer.crash({ losesPower: true })
  stage.delist(...replicas)
  const dropped = stage.run.orchestrator.add()
  script.until('the empty replica leads', () => stage.leads(dropped), 20_000)
  stage.delist(dropped)
  script.run(20_000)
  script.check(holds(script.runOf(dropped)), 'a cluster on disk goes on without the list')
  return dropped
}

function expectOneCluster(stage: Stage, dropped: SimulatedPeer, clusterId: string | undefined) {
  const { script } = stage
  stage.expectHealing()
  stage.expectStopped([dropped], stage.replicas)
  stage.keep(stage.replicas[0] as SimulatedPeer)
  const hasJoined = () => script.of(dropped).clusterId === clusterId
  script.until('the dropped replica joins the older cluster', hasJoined, 10_000)
  script.check(script.marks('auto-limit-reached') === 0, 'no limit was needed as an excuse')
}

/** Guards `waitForDropped`. Neither cluster has the other's address until the lag has passed. */
export const disksReturnBesideDropped: Scenario = {
  name: 'a cluster that returns from its disks waits until a dropped replacement has found it in the list',
  run: (begin) => {
    const stage = new Stage(begin, { replicas: 2, store: 'durable', lagMs: 2_000 })
    const { script, list, replicas } = stage
    const { clusterId } = script.of(replicas[0] as SimulatedPeer)
    const dropped = replaceAndDrop(stage)
    stage.freeze([dropped], [])
    script.world.after(2_000, () => list.wrongLists.clear())
    stage.relist(...replicas)
    for (const peer of replicas) peer.start()
    expectOneCluster(stage, dropped, clusterId)
  },
}

/** Guards the polls of a dropped leader. Membership retries a silent address ever more rarely. */
export const disksStartLongAfterListing: Scenario = {
  name: 'a dropped leader with a disk finds a cluster that starts long after its addresses were listed',
  run: (begin) => {
    const stage = new Stage(begin, { replicas: 1, store: 'durable', lagMs: 0 })
    const { script } = stage
    const [old] = stage.replicas as [SimulatedPeer]
    const { clusterId } = script.of(old)
    const dropped = replaceAndDrop(stage)
    stage.relist(old)
    script.run(15_000)
    // Starting just after an attempt leaves the longest time until the next one.
    const { datagrams } = script.simulation
    const { sent } = datagrams
    script.until('the dropped leader tries the address', () => datagrams.sent > sent, 6_000)
    script.run(50)
    old.start()
    expectOneCluster(stage, dropped, clusterId)
  },
}

export const restartOfAllDisks: Scenario = {
  name: 'a restart of all replicas with disks waits only for the lag and half a safety period',
  run: (begin) => {
    const stage = new Stage(begin, { store: 'durable', lagMs: 2_000 })
    const { script, replicas } = stage
    for (const peer of replicas) peer.crash({ losesPower: true })
    for (const peer of replicas) peer.start()
    script.until('a replica leads', () => replicas.some((peer) => stage.leads(peer)), 6_000)
    stage.expectHealing()
  },
}

export const failoverOnDisks: Scenario = {
  name: 'a failover between replicas with disks does not wait for dropped replicas',
  run: (begin) => {
    const stage = new Stage(begin, { store: 'durable', lagMs: 2_000 })
    const { script, list, replicas } = stage
    for (const { machine } of replicas) list.outages.add(machine)
    script.run(8_000)
    replicas[0]?.crash({ losesPower: true })
    script.until('another replica leads', () => replicas.some((peer) => stage.leads(peer)), 1_500)
  },
}
