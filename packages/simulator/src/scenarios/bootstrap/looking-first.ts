/** Peers with `expect` look for a live cluster, and hear from most of their list (B1). */
import type { SimulatedPeer } from '../../peer.ts'
import { addressOf } from '../../world/links.ts'
import { seedsOf } from '../../world/replica-list.ts'
import type { Scenario } from '../scenario.ts'
import type { Script } from '../script.ts'

/** Adds peers whose seeds are all machines so far, and these further addresses. */
function addListed(script: Script, count: number, ...more: string[]): SimulatedPeer[] {
  const added = Array.from({ length: count }, () => script.add({ hasBootstrap: true }))
  const addresses = script.peers.map(
    ({ run, machine }) => run?.process.address ?? addressOf(machine, 7_000),
  )
  for (const peer of added) peer.seeds = seedsOf(script.world, [...addresses, ...more])
  return added
}

function checkOneCluster(script: Script, withinMs: number): void {
  script.settle(withinMs)
  const ids = new Set(script.peers.map((peer) => script.of(peer).clusterId))
  script.check(ids.size === 1, `there is one cluster, not ${ids.size}`)
}

export const expectOneJoins: readonly Scenario[] = (['multicast', 'seeds'] as const).map((way) => ({
  name: `a new peer with expect 1 joins the cluster that it finds by ${way}`,
  run: (begin) => {
    const script = begin()
    script.bootstrap()
    script.simulation.discovery.isSilent = way === 'seeds'
    const [added] = addListed(script, 1) as [SimulatedPeer]
    if (way === 'multicast') added.seeds = undefined
    added.setup = { ...added.setup, expect: 1 }
    added.start()
    checkOneCluster(script, 5_000)
  },
}))

export const severalExpectOne: Scenario = {
  name: 'three peers with expect 1 that start together start one cluster',
  run: (begin) => {
    const script = begin({ expect: 1 })
    script.startMany(3, { hasBootstrap: true })
    checkOneCluster(script, 5_000)
  },
}

function startsBehindPartition(expect: number): Scenario {
  return {
    name: `${expect} new with expect ${expect} wait while a partition hides half of the list`,
    run: (begin) => {
      const script = begin()
      script.bootstrap()
      const old = [...script.peers]
      const added = addListed(script, expect)
      for (const peer of added) {
        for (const other of old) script.cutBothWays(peer, other)
        peer.setup = { ...peer.setup, expect }
        peer.start()
      }
      script.run(30_000)
      const silent = old.map((peer) => script.runOf(peer).process.address).join(', ')
      for (const peer of added) {
        const { waitReason = '' } = script.of(peer)
        script.check(waitReason.includes(silent), `it names the silent ones: ${waitReason}`)
      }
      script.heal()
      checkOneCluster(script, 10_000)
    },
  }
}

export const oneBehindPartition = startsBehindPartition(1)
export const threeBehindPartition = startsBehindPartition(3)

export const refusalsCount: Scenario = {
  name: 'a peer with expect 1 starts soon if the rest of its list refuses',
  run: (begin) => {
    const script = begin({ expect: 1 })
    for (const peer of addListed(script, 1, '10.0.0.98:7000', '10.0.0.99:7000')) peer.start()
    script.settle(2_000)
  },
}

export const silentMinority: Scenario = {
  name: 'three peers with expect 3 start although two of their five seeds are silent',
  run: (begin) => {
    const script = begin()
    const off = [1, 2].map(() => script.add({ hasBootstrap: false }))
    const added = addListed(script, 3)
    for (const peer of off) script.isolate(peer)
    for (const peer of added) peer.start()
    script.settle(8_000)
  },
}
