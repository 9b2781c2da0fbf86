/** Peers with disks restart while discovery finds nothing. Guards the cluster's voter-hints.ts. */
import type { Scenario } from '../scenario.ts'

export const rebootWithoutDiscovery: Scenario = {
  name: 'all peers reboot without multicast, and their switch returns ten minutes later',
  run: (begin) => {
    const script = begin()
    const { leader, others } = script.bootstrap()
    script.startTwoLearners()
    script.simulation.discovery.isSilent = true
    for (const peer of script.peers) peer.crash({ losesPower: true })
    for (const peer of script.peers) script.isolate(peer)
    for (const peer of script.peers) peer.start()
    script.run(600_000)
    const namesOf = (some: readonly { name: string }[]) => String(some.map((it) => it.name).sort())
    script.check(namesOf(script.of(leader).voterHints) === namesOf(others), 'it knows their names')
    script.heal()
    script.settle(15_000)
    script.conclude()
  },
}

export const movesWithoutDiscovery: Scenario = {
  name: 'each voter restarts at a new address without multicast',
  run: (begin) => {
    const script = begin({ isMoving: true })
    script.bootstrap()
    script.simulation.discovery.isSilent = true
    // The last one finds the others only if it has stored their new addresses.
    for (const peer of script.peers) {
      script.crash(peer)
      peer.start()
      script.settle(15_000)
    }
    script.conclude()
  },
}
