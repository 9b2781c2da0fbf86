/** A failover gives every peer work at once. That work must not cause the next one. */
import { lanTiming } from '@quorate/kernel'
import type { SimulatedPeer } from '../../peer.ts'
import { coldFailover } from '../../world/processor.ts'
import { awaitSessions, grow, large, replicasOf, shareTwoCores } from '../large-clusters.ts'
import type { Scenario } from '../scenario.ts'
import type { Script } from '../script.ts'

export const thirtyFailOver: Scenario = {
  name: 'thirty peers on two cores write within 2 s of the crash of their leader, and send little else',
  run: (begin) => {
    const { script, learners } = grow(begin, 30)
    shareTwoCores(script, coldFailover)
    const before = costsOf(script, learners)
    const crashedAt = failOver(script, 2_000)
    script.run(crashedAt + 2_400 - script.now)
    const after = costsOf(script, learners)
    for (const [name, most] of Object.entries(budget)) {
      const count = (after[name] ?? 0) - (before[name] ?? 0)
      script.check(count <= most, `${name}: ${count} are at most ${most}`)
    }
    checkSessions(script)
  },
}

/** What the first 2.4 s of that failover may cost. */
const budget = { datagrams: 770, dials: 62, handshakes: 8, reports: 30, retries: 50 }

export const thirtyOnOneCore: Scenario = {
  name: 'thirty peers on one core keep their sessions through a failover',
  run: (begin) => {
    const { script } = grow(begin, 30)
    shareTwoCores(script, { ...coldFailover, cores: 1 })
    failOver(script, 4_000)
    script.check(script.marks('link-redialled') === 0, 'no link was redialled')
    checkSessions(script)
  },
}

/** Guards `isSettling` in cluster/src/load/load.ts. */
export const failoverAfterStart: Scenario = {
  name: 'thirty replicas keep their sessions if the leader crashes as soon as all are ready',
  run: (begin) => {
    const script = replicasOf(begin, lanTiming, 30)
    shareTwoCores(script, { ...coldFailover, handshakeMs: 30 })
    awaitSessions(script)
    const isReady = () => script.peers.every((peer) => script.of(peer).isReady)
    script.check(script.simulation.until(isReady, 20_000, 50), 'all are ready')
    script.crash(script.settle())
    script.settle(3_000)
    checkSessions(script)
  },
}

export const evidenceAfterFailover: Scenario = {
  name: 'a learner that joins an idle large cluster during a failover leaves crash evidence',
  run: (begin) => {
    const { script } = grow(begin, 10)
    script.crash(script.settle())
    const learner = script.start({ hasBootstrap: false })
    const leader = script.settle()
    script.run(600)
    script.crash(learner)
    script.until('its session ends', () => !script.of(leader).state.sessions.of(learner.id), 200)
  },
}

export const twentyReturn: Scenario[] = [1, 2].map((cores) => ({
  name: `twenty devices on ${cores === 1 ? 'one core' : 'two cores'} resume after a power cut`,
  run: (begin) => {
    const script = begin({ ...large, expect: 1, isOnLan: true })
    script.start({ hasBootstrap: true })
    script.startMany(19, { hasBootstrap: false })
    awaitSessions(script)
    script.run(6_000)
    for (const peer of script.peers) peer.crash({ losesPower: true })
    shareTwoCores(script, { ...coldFailover, cores })
    const elections = script.marks('won')
    for (const peer of script.peers) peer.start()
    awaitSessions(script, 30_000)
    script.run(6_000)
    // On one core, the first sessions can end before a leader has asked for more time.
    const lost = cores === 1 ? script.marks('session-lost') : 0
    script.run(6_000)
    script.settle()
    const won = script.marks('won') - elections
    script.check(won <= 3, `a leader stays after three elections at most (${won})`)
    script.check(script.marks('session-lost') === lost, 'the sessions last from then on')
  },
}))

/** Crashes the leader, and has every other peer write at once. Returns the time of the crash. */
function failOver(script: Script, withinMs: number): number {
  const leader = script.settle()
  const crashedAt = script.now
  script.crash(leader)
  const others = script.peers.filter((peer) => peer !== leader)
  const writes = others.map((peer) => script.set(peer, `/a/${peer.name}`))
  const haveWritten = () => writes.every(({ result }) => result?.ok === true)
  script.check(script.simulation.until(haveWritten, withinMs), `all write within ${withinMs} ms`)
  return crashedAt
}

function checkSessions(script: Script): void {
  script.run(5_000)
  script.check(script.marks('session-lost') === 0, 'no session was lost')
}

function costsOf(script: Script, learners: readonly SimulatedPeer[]): Record<string, number> {
  return {
    datagrams: script.marks('datagram'),
    dials: script.marks('dial'),
    handshakes: learners.reduce((sum, peer) => sum + script.runOf(peer).process.accepted, 0),
    reports: script.marks('crash-reported'),
    retries: script.marks('append-resent') + script.marks('operations-resent'),
  }
}
