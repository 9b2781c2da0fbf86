/** Keep-alives in a healthy cluster: what they cost, and how much of the timeout they leave. */
import { datacenterTiming, lanTiming } from '@quorate/kernel'
import { decode } from '@quorate/replicated-state'
import { electionComponent, readParts, stateComponent } from '../frame-reader.ts'
import type { Scenario } from '../scenario.ts'

/** Guards cluster/src/connections/keep-alive-carrier.ts. */
export const keepAlivesShareFrames: Scenario = {
  name: 'the keep-alives of voters and their answers share the frames of heartbeats',
  run: (begin) => {
    for (const timing of [lanTiming, datacenterTiming]) {
      const script = begin({ timing })
      script.bootstrap()
      script.run(1_000)
      const frames = { shared: 0, alone: 0 }
      script.simulation.watch({
        onFrame: (_run, to, frame) => {
          const parts = to === undefined ? [] : readParts(frame)
          const renews = parts.some(
            ({ component, message }) =>
              component === stateComponent && decode(message)?.type.startsWith('keep-alive'),
          )
          const isShared = parts.some(({ component }) => component === electionComponent)
          if (renews) frames[isShared ? 'shared' : 'alone']++
        },
      })
      script.run(timing.sessionTimeoutMs)
      script.check(
        frames.shared >= 40 && frames.alone === 0,
        `all share: ${JSON.stringify(frames)}`,
      )
    }
  },
}

/** TCP delivers nothing for 600 ms when a packet and its first retransmission are lost. */
export const sessionsOutlastStalledLink: Scenario = {
  name: 'short sessions outlast a link that loses a packet twice',
  run: (begin) => {
    const script = begin({ timing: datacenterTiming, linkBreakMs: 60_000 })
    const { leader, others } = script.bootstrap()
    const [learner] = script.startTwoLearners()
    const sessions = () => script.peers.map((peer) => script.of(peer).state.session?.handle).join()
    const before = sessions()
    const { term } = script.of(leader).election
    for (const holder of [others[0], learner]) {
      for (const isOutbound of [true, false]) {
        const [from, to] = isOutbound ? [holder, leader] : [leader, holder]
        const stalled = script.hold({ from, to, isDatagram: false, when: () => true })
        script.run(620)
        stalled.release()
        script.run(script.world.between(500, 600))
      }
    }
    script.check(sessions() === before, 'all sessions last')
    script.check(script.of(leader).election.term === term, 'the term is unchanged')
    script.conclude()
  },
}
