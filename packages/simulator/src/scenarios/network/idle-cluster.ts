/** A cluster that has been idle for long enough to skip probes (M1). */
import type { SimulatedPeer } from '../../peer.ts'
import { dispatch } from '../../process-run.ts'
import type { Scenario } from '../scenario.ts'
import type { Script } from '../script.ts'

/** Until the round-trip times among three peers have settled. */
const settleMs = 12_000
const countedSeconds = 10

/**
 * An idle peer's processor time is proportional to its wake-ups. The leader's heartbeats alone
 * need 6.7 timers a second for each of three peers. Guards cluster/src/connections/probe-savings.ts,
 * and the deadlines that leave periodic work to the step of a heartbeat.
 */
export const idleWakeUps: Scenario = {
  name: 'idle peers wake for little more than heartbeats',
  run: (begin) => {
    const script = begin()
    script.bootstrap()
    script.run(settleMs)
    const { datagrams } = script.simulation
    const before = datagrams.sent
    const timers = countTimers(script)
    script.run(1_000 * countedSeconds)
    const eachSecond = (count: number) => count / countedSeconds / script.peers.length
    const [sent, fired] = [eachSecond(datagrams.sent - before), eachSecond(timers.fired)]
    script.check(sent < 2, `a peer sends fewer than 2 datagrams a second (${sent})`)
    script.check(fired < 8, `a peer has fewer than 8 timers a second (${fired})`)
    script.conclude()
  },
}

export const silentAfterIdling: readonly Scenario[] = (['leader', 'follower'] as const).map(
  (role) => ({
    name: `an idle ${role} that falls silent is declared dead within 3 s`,
    run: (begin) => {
      const script = begin()
      const { leader, others } = script.bootstrap()
      script.run(settleMs)
      const silent = role === 'leader' ? leader : others[0]
      script.isolate(silent)
      const knows = (peer: SimulatedPeer) =>
        peer === silent || script.of(peer).membership.get(silent.id)?.status === 'dead'
      script.until('the others have declared it dead', () => script.peers.every(knows), 3_000)
      script.conclude()
    },
  }),
)

/** The followers skip their probes of each other, so only the leader's probe finds it this soon. */
export const silentAmongMany: Scenario = {
  name: 'the leader suspects a silent voter without waiting for its turn to be probed',
  run: (begin) => {
    const script = begin({ expect: 5 })
    const { leader, others } = script.bootstrap()
    const { heartbeatMs, probeIntervalMs } = script.simulation.plan.timing
    for (const silent of others) {
      const status = () => script.of(leader).membership.get(silent.id)?.status
      script.pause(silent)
      script.until('it is suspect', () => status() === 'suspect', 3 * heartbeatMs + probeIntervalMs)
      script.resume(silent)
      script.until('it has refuted that', () => status() === 'alive', probeIntervalMs)
      script.run(2_000)
    }
    script.conclude()
  },
}

/** Otherwise `quorate doctor` would call UDP fine for 2 s after a firewall has blocked it. */
export const pathsOnRequest: Scenario = {
  name: 'idle peers ping each other at once when a request for reports probes the links',
  run: (begin) => {
    const script = begin()
    const { leader } = script.bootstrap()
    script.run(settleMs)
    const roundTrips = () =>
      script.peers.flatMap((peer) =>
        script.peers
          .filter((other) => other !== peer)
          .map(({ id }) => script.of(peer).membership.roundTripMs(id)),
      )
    const before = roundTrips()
    dispatch(script.runOf(leader), { type: 'ask-reports', id: 1, timeoutMs: 90, probesLinks: true })
    const isMeasured = () => roundTrips().every((ms, pair) => ms !== before[pair])
    const { probeIntervalMs } = script.simulation.plan.timing
    script.until('every peer has pinged every other', isMeasured, probeIntervalMs)
    script.conclude()
  },
}

/** Counts the timers that are set from now on and fire. */
function countTimers(script: Script): { readonly fired: number } {
  const count = { fired: 0 }
  for (const peer of script.peers) {
    const { clock } = script.runOf(peer).process
    const setTimer = clock.setTimer.bind(clock)
    clock.setTimer = (at, callback) =>
      setTimer(at, () => {
        count.fired++
        callback()
      })
  }
  return count
}
