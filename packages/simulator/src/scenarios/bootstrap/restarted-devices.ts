/** A restarted device on a LAN could be a clone, so it waits until its previous session ends (V1). */
import { bounds } from '../../faults/plan.ts'
import type { SimulatedPeer } from '../../peer.ts'
import type { Scenario } from '../scenario.ts'

export const transfersDelayRestart: Scenario = {
  name: 'a restarted device gets a session after two transfers have restarted the timeout of its previous one',
  run: (begin) => {
    const script = begin({ isOnLan: true, expect: 5, voters: 5, priorities: [0, 0, 0, 1, 2] })
    script.bootstrap()
    const [higher, highest] = script.peers.slice(3) as [SimulatedPeer, SimulatedPeer]
    script.until('the highest priority leads', () => script.leader() === highest, 5_000)
    for (const peer of [higher, highest]) peer.crash({ losesPower: true })
    script.run(8_000)
    const leader = script.settle()
    const device = script.peers.find((peer) => peer.run && peer !== leader) as SimulatedPeer
    device.crash({ losesPower: true })
    device.move()
    device.start()

    const restartedAt = script.now
    const transfers = script.marks('step-down-transfer')
    let waitedMs = 0
    script.simulation.watch({
      onNotice: (run, notice) => {
        if (run === device.run && notice.type === 'session') waitedMs ||= script.now - restartedAt
      },
    })
    // Each takes over shortly before the previous session would time out.
    script.world.after(3_500, () => higher.start())
    script.world.after(7_500, () => highest.start())
    script.conclude()
    script.check(script.marks('step-down-transfer') === transfers + 2, 'both have taken over')
    script.check(waitedMs > bounds.operationMs + 1_000, `it waited (${waitedMs.toFixed(0)} ms)`)
  },
}
