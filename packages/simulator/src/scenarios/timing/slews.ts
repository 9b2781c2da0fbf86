/**
 * A time service corrects the clocks at chrony's default limit, which begins only once a peer is cut
 * off. Guards `safeShareMs` and `leaseMsAt` in kernel/src/timing.ts, and the waits of `Listing`.
 */
import { datacenterTiming, lanTiming, type Timing } from '@quorate/kernel'
import { Stage } from '../../auto/stage.ts'
import type { SimulatedPeer } from '../../peer.ts'
import { Messaging } from '../../workload/messaging.ts'
import { chronySlew } from '../../world/clock.ts'
import type { Scenario } from '../scenario.ts'
import type { Script } from '../script.ts'
import { has } from '../state/orphaned-keys.ts'

function slew(script: Script, peer: SimulatedPeer, share: number): void {
  script.runOf(peer).process.clock.slew(share)
}

/** The worst case for a peer that holds something: it is slow, and all that time it out are fast. */
function isolateWithSlowClock(script: Script, slow: SimulatedPeer): void {
  script.isolate(slow)
  for (const peer of script.peers) slew(script, peer, peer === slow ? -chronySlew : chronySlew)
}

const presets: readonly Timing[] = [lanTiming, datacenterTiming]

export const slewedHolder: Scenario = {
  name: "a slew slows a holder's clock, and speeds up the leader's",
  run: (begin) => {
    for (const timing of presets) {
      const script = begin({ timing, linkBreakMs: 60_000 })
      const { leader, others } = script.bootstrap()
      const [holder] = others
      script.done(script.lock(holder, '/e/lock'))
      isolateWithSlowClock(script, holder)
      script.until('the lock is free', () => !has(script, leader, '/e/lock'), 6_000)
      script.conclude()
    }
  },
}

export const slewedLeader: Scenario = {
  name: "a slew slows a leader's clock, and speeds up the voters'",
  run: (begin) => {
    // The seed decides how soon after the election timeout a voter wins.
    for (const [index, timing] of [...presets, ...presets].entries()) {
      const script = begin({ seed: index + 1, timing, linkBreakMs: 60_000 })
      const { leader } = script.bootstrap()
      isolateWithSlowClock(script, leader)
      script.failover(leader, 2_000)
      script.conclude()
    }
  },
}

export const slewsCostNothing: Scenario = {
  name: 'a slew in either direction costs no session and no leader',
  run: (begin) => {
    const script = begin({ timing: datacenterTiming })
    const { leader } = script.bootstrap()
    const holdings = () =>
      script.peers
        .map((peer) => [script.of(peer).election.term, script.of(peer).state.session?.handle])
        .join()
    const before = holdings()
    for (const share of [chronySlew, -chronySlew]) {
      for (const peer of script.peers) slew(script, peer, peer === leader ? share : -share)
      script.run(10_000)
    }
    script.check(holdings() === before, 'the term and the sessions are the same')
    script.conclude()
  },
}

/** The sender's fast clock makes a kept broadcast seem older than the receiver's handler (D1). */
export const slewedBroadcast: Scenario = {
  name: 'a slew hides no broadcast from a new handler',
  run: (begin) => {
    const script = begin({ linkBreakMs: 60_000 })
    const [sender, receiver] = script.bootstrap().others
    const messaging = new Messaging(script.simulation)
    isolateWithSlowClock(script, receiver)
    messaging.take(script.runOf(receiver))
    script.run(20)
    messaging.send(script.runOf(sender), undefined)
    script.run(1_500)
    script.conclude()
    script.check(script.marks('app-message') === 1, 'the broadcast arrives')
  },
}

export const slewedPermit: Scenario = {
  name: "a slew slows a delisted replica's clock, and speeds up its replacement's",
  run: (begin) => {
    for (const lagMs of [0, 10_000]) {
      const stage = new Stage(begin, { replicas: 1, lagMs })
      const { script } = stage
      const [old] = stage.replicas as [SimulatedPeer]
      const next = stage.run.orchestrator.add()
      stage.separate([next], [old])
      script.until('the replacement runs', () => next.run !== undefined, 2_000)
      isolateWithSlowClock(script, old)
      script.run(3_000)
      stage.delist(old)
      script.until('the replacement leads', () => stage.leads(next), 40_000)
      script.run(10_000)
    }
  },
}
