/**
 * A short outage, or a firewall that forgets its flows, costs no session and few handshakes (V1).
 * Guards the table in cluster/src/silence, `SilentLinks` in cluster/src/connections, and membership's `Isolation`.
 */
import {
  datacenterTiming,
  economyTiming,
  lanTiming,
  localTiming,
  safetyPeriodOf,
  wanTiming,
} from '@quorate/kernel'
import type { SimulatedPeer } from '../../peer.ts'
import { coldFailover } from '../../world/processor.ts'
import { readParts, stateComponent } from '../frame-reader.ts'
import {
  awaitSessions,
  type Begin,
  countTraffic,
  grow,
  large,
  replicasOf,
  shareTwoCores,
} from '../large-clusters.ts'
import type { Scenario } from '../scenario.ts'
import type { Script } from '../script.ts'
import { has } from '../state/orphaned-keys.ts'

/** A real link is closed after this much silence (runtime/src/links/stall-detector.ts). */
const linkBreakMs = 9_000

/** One link with the leader in each direction, and at most those among five voters. */
const maxDialsPerPeer = 2
const voterLinks = 5 * 4

const shortOutage = (size: number): Scenario => ({
  name: `an outage of up to 2 s among ${size} peers on two cores costs no session and few dials`,
  run: (begin) => {
    for (const [seed, outageMs] of [600, 1_500, 2_000].entries()) {
      const { script } = grow(begin, size, Math.min(size, 5), { seed: seed + 1, linkBreakMs })
      checkShortOutage(script, outageMs)
    }
  },
})

export const shortOutages: readonly Scenario[] = [3, 6, 9, 12].map(shortOutage)
export const shortOutageOfFifteen: Scenario = shortOutage(15)

export const shortOutageOnHost: Scenario = {
  name: 'an outage of 2 s among 15 replicas of a host costs no session and starts no census',
  run: (begin) => {
    const script = replicas(begin, 'host')
    const probes = () => script.peers.map((peer) => script.runOf(peer).process.probed).join()
    const before = probes()
    checkShortOutage(script, 2_000)
    script.check(probes() === before, 'no address was probed')
  },
}

/** Without disks, the leader's permit rests on the list, and ends sessions sooner than their timeout. */
export const shortOutageWithDns: Scenario = {
  name: 'an outage of 2 s among 3 or 15 replicas with a DNS list and no disks costs no session',
  run: (begin) => {
    for (const size of [3, 15]) checkShortOutage(replicas(begin, 'external', size), 2_000)
  },
}

const presets = { datacenter: datacenterTiming, lan: lanTiming, local: localTiming, wan: wanTiming }

export const longOutages: readonly Scenario[] = Object.entries(presets).flatMap(([name, timing]) =>
  [9, 15].map((size) => ({
    name: `with ${name}, the sessions of ${size} peers outlast an outage for most of their timeout`,
    run: (begin: Begin) => {
      const { script } = grow(begin, size, 5, { timing, linkBreakMs })
      script.run(script.world.between(1, 1.2) * timing.sessionTimeoutMs)
      checkSessionsOutlast(script, () => cutAll(script, 0.58 * timing.sessionTimeoutMs))
    },
  })),
)

/** Each timing, and the share of its session timeout that the performance page gives for an outage. */
const published = [
  ['datacenter', datacenterTiming, 0.55],
  ['short sessions', { ...lanTiming, sessionTimeoutMs: 2_000, safetyPeriodMs: 5_000 }, 0.65],
  ['local', localTiming, 0.65],
  ['lan', lanTiming, 0.65],
  ['economy', economyTiming, 0.5],
  ['wan', wanTiming, 0.65],
] as const

export const publishedOutages: readonly Scenario[] = published.map(([name, timing, share]) => ({
  name: `three peers with ${name} outlast the published outage, and then forgotten flows`,
  run: (begin) => {
    const { script } = grow(begin, 3, 3, { timing, linkBreakMs })
    shareTwoCores(script, coldFailover)
    script.run(script.world.between(0, timing.sessionTimeoutMs))
    checkSessionsOutlast(script, () => cutAll(script, share * timing.sessionTimeoutMs))
    checkSessionsOutlast(script, () => {
      for (const peer of script.peers)
        script.simulation.links.forgetFlows(script.runOf(peer).process)
    })
  },
}))

/** That is two session timeouts, except for short sessions, which must outlast TCP's retransmissions. */
export const blockedLinks: readonly Scenario[] = published.map(([name, timing]) => ({
  name: `blocked TCP costs a holder with ${name} its lock within a safety period and a session timeout`,
  run: (begin) => {
    for (const role of ['leader', 'follower', 'learner'] as const) {
      const { script, learners } = grow(begin, 4, 3, { timing, linkBreakMs })
      const leader = script.settle()
      const [follower, witness] = script.peers.filter((peer) => peer !== leader)
      const holder = { leader, follower, learner: learners[0] }[role] as SimulatedPeer
      script.done(script.lock(holder, '/e/lock'))
      script.run(script.world.between(0.1, 0.5) * timing.sessionTimeoutMs)
      for (const peer of script.peers.filter((one) => one !== holder)) {
        script.stallLinks(holder, peer)
        script.stallLinks(peer, holder)
      }
      const isFree = () => !has(script, witness as SimulatedPeer, '/e/lock')
      script.until(
        `the ${role}'s lock is free`,
        isFree,
        safetyPeriodOf(timing) + timing.sessionTimeoutMs,
      )
    }
  },
}))

export const leaderOnlySends: Scenario = {
  name: 'a leader that can only send is replaced within a second, and the others keep their sessions',
  run: (begin) => {
    const { script } = grow(begin, 5, 3, { linkBreakMs })
    const leader = script.settle()
    const others = script.peers.filter((peer) => peer !== leader)
    const sessions = () => others.map((peer) => script.of(peer).state.session?.handle).join()
    const before = sessions()
    for (const peer of others) script.cut(peer, leader)
    script.failover(leader, 1_000)
    for (const peer of others) script.checkWrite(peer, '/a/1', 1_000)
    script.run(2 * lanTiming.sessionTimeoutMs)
    script.check(sessions() === before, 'the others keep their sessions')
  },
}

export const forgottenFlows: readonly Scenario[] = (
  ['a learner', 'a follower', 'the leader', 'all peers'] as const
).map((whose) => ({
  name: `sessions outlast a firewall that forgets the flows of ${whose}`,
  run: (begin) => {
    for (const size of [4, 15]) {
      const { script, learners } = grow(begin, size, size > 5 ? 5 : 3, { linkBreakMs })
      const leader = script.settle()
      const forgotten = {
        'a learner': learners.slice(0, 1),
        'a follower': script.peers.filter((peer) => peer !== leader).slice(0, 1),
        'the leader': [leader],
        'all peers': script.peers,
      }[whose]
      shareTwoCores(script, coldFailover)
      checkSessionsOutlast(script, () => {
        for (const peer of forgotten)
          script.simulation.links.forgetFlows(script.runOf(peer).process)
      })
    }
  },
}))

/** The next failover needs the links that carried nothing important during the outage. */
export const spareLinksAfterFirewall: Scenario = {
  name: 'the links to the other voters work again some seconds after a firewall has forgotten them',
  run: (begin) => {
    const { script } = grow(begin, 9, 5, { linkBreakMs: 60_000 })
    for (const peer of script.peers) script.simulation.links.forgetFlows(script.runOf(peer).process)
    script.run(12_000)
    const leader = script.settle()
    script.crash(leader)
    script.failover(leader, 200)
    script.settle(200)
  },
}

/** Both may take themselves for cut off, because all the members that they ask for help are gone. */
export const twoSurvivors: Scenario = {
  name: 'two voters elect a leader at once when the leader and twelve learners lose power',
  run: (begin) => {
    for (let seed = 1; seed <= 15; seed++) {
      const script = begin({ ...large, expect: 3, voters: 3, store: 'memory', seed })
      script.startMany(3, { hasBootstrap: true })
      const leader = script.settle(30_000)
      const learners = script.startMany(12, { hasBootstrap: false })
      awaitSessions(script)
      script.run(script.world.between(0.8, 1.2) * lanTiming.sessionTimeoutMs + 3_000)
      for (const peer of [leader, ...learners]) peer.crash({ losesPower: true })
      script.failover(leader, 2 * lanTiming.electionTimeoutMs)
    }
  },
}

/** The property behind the table: whatever was silent, sessions survive, and every link works again. */
export const randomSilences: Scenario = {
  name: 'a random history of short outages and forgotten flows costs no session and slows no later failover',
  run: (begin) => {
    for (const [seed, size] of [3, 5, 7, 12].entries()) {
      // If the leader's flows are forgotten too, twelve peers on two cores need all of 4.15 s, which
      // is what the margin for slews leaves of the default timeout.
      const timing = size < 12 ? lanTiming : { ...lanTiming, sessionTimeoutMs: 5_700 }
      const options = { seed: seed + 1, linkBreakMs, timing }
      const { script } = grow(begin, size, size < 7 ? 3 : 5, options)
      const { world, simulation } = script
      simulation.links.backsOffLikeLinux = true
      for (let round = 0; round < 4; round++) {
        const share = world.pick([0.2, 0.5, 1])
        const struck = script.peers.filter(() => world.chance(share))
        checkSessionsOutlast(script, () => {
          if (world.chance(0.3)) {
            for (const peer of struck) simulation.links.forgetFlows(script.runOf(peer).process)
            return
          }
          for (const peer of struck) script.isolate(peer)
          script.run(world.between(100, 2_500))
          script.heal()
        })
      }
      script.run(10_000)
      const leader = script.settle()
      script.crash(leader)
      script.failover(leader, lanTiming.electionTimeoutMs)
    }
  },
}

export const dialsOutOnly: Scenario = {
  name: 'a learner that can only dial out keeps its session through an outage of 2 s',
  run: (begin) => {
    const { script, learners } = grow(begin, 6, 3, { linkBreakMs })
    const [hidden] = learners as [SimulatedPeer]
    const bar = () => {
      for (const peer of script.peers) if (peer !== hidden) script.bar(peer, hidden)
    }
    bar()
    checkSessionsOutlast(script, () => {
      cutAll(script, 2_000)
      bar()
    })
  },
}

export const cutOffHolder: Scenario = {
  name: 'a holder that hears no member gives up its session within the timeout, and dials none',
  run: (begin) => {
    const { script, learners } = grow(begin, 9, 5, { linkBreakMs })
    const [holder] = learners as [SimulatedPeer]
    script.isolate(holder)
    script.run(500)
    const dials = script.marks(`dial ${holder.id}`)
    const { membership } = script.of(holder)
    const asked = new Set<string | undefined>()
    script.simulation.watch({
      onFrame: (from, to, frame) => {
        const isRequest = readParts(frame).some(({ component }) => component === stateComponent)
        if (isRequest && from === script.runOf(holder) && membership.isolation.isCutOff)
          asked.add(to)
      },
    })
    script.run(2_000)
    script.check(asked.size <= 1, 'it has left idle its links to the voters that do not lead')
    script.check(script.marks(`dial ${holder.id}`) === dials, 'it has dialled no peer')
    const areAlive = membership.members().every(({ status }) => status === 'alive')
    script.check(areAlive, 'it suspects no member')
    script.until('its session is over', () => !script.runOf(holder).host.isSessionHeld, 2_300)
  },
}

/** A peer that hears no member cannot tell whether it is cut off or has survived the others. */
export const loneSurvivors: readonly Scenario[] = (
  [
    [2, 2_700],
    [3, 5_500],
    [9, 17_000],
  ] as const
).map(([size, withinMs]) => ({
  name: `the lone survivor of ${size} peers reports the others dead within ${withinMs} ms`,
  run: (begin) => {
    const { script } = grow(begin, size, size === 2 ? 1 : 3, { linkBreakMs })
    const [survivor, ...others] = script.peers as [SimulatedPeer, ...SimulatedPeer[]]
    for (const peer of others) script.pause(peer)
    const { membership } = script.of(survivor)
    const areDead = () => others.every(({ id }) => membership.get(id)?.status === 'dead')
    script.check(script.simulation.until(areDead, withinMs), 'all are dead')
  },
}))

export const blockedDatagrams: Scenario = {
  name: 'peers whose datagrams are blocked from one moment on keep their sessions and find a frozen member',
  run: (begin) => {
    const { script, learners } = grow(begin, 9, 5, { linkBreakMs })
    checkSessionsOutlast(script, () => {
      script.simulation.datagrams.isBlocked = true
    })
    script.check(script.marks('dead-returned') === 0, 'no live member was declared dead')
    const [frozen] = learners as [SimulatedPeer]
    const { membership } = script.of(script.settle())
    script.pause(frozen)
    const isDead = () => membership.get(frozen.id)?.status === 'dead'
    script.check(script.simulation.until(isDead, 8_000), 'the frozen member is dead')
  },
}

function replicas(begin: Begin, kind: 'host' | 'external', size = 15): Script {
  const script = replicasOf(begin, lanTiming, size, { kind, linkBreakMs })
  countTraffic(script)
  awaitSessions(script)
  script.run(8_000)
  return script
}

function checkShortOutage(script: Script, outageMs: number): void {
  shareTwoCores(script, coldFailover)
  script.run(script.world.between(0, 1_000))
  const before = script.marks('dial')
  let suspects = 0
  checkSessionsOutlast(script, () => {
    cutAll(script, outageMs)
    const views = script.peers.flatMap((peer) => script.of(peer).membership.members())
    suspects = views.filter(({ status }) => status !== 'alive').length
  })
  const [dials, most] = [
    script.marks('dial') - before,
    maxDialsPerPeer * script.peers.length + voterLinks,
  ]
  script.check(dials <= most, `${outageMs} ms cost at most ${most} dials (${dials})`)
  script.check(suspects === 0, `no member is suspected during the outage (${suspects})`)
}

function cutAll(script: Script, forMs: number): void {
  script.simulation.links.backsOffLikeLinux = true
  for (const peer of script.peers) script.isolate(peer)
  script.run(forMs)
  script.heal()
}

function checkSessionsOutlast(script: Script, fault: () => void): void {
  const sessions = () => script.peers.map((peer) => script.of(peer).state.session?.handle)
  const before = sessions()
  fault()
  script.run(2 * script.simulation.plan.timing.sessionTimeoutMs)
  const lost = sessions().filter((handle, i) => handle === undefined || handle !== before[i]).length
  script.check(lost === 0, `no session is lost (${lost} of ${before.length})`)
}
