/** Bugs that seeds found in production code, each as a scripted execution. */
import type { Scenario } from './scenario.ts'

/**
 * Crash evidence is reported, then retracted when the peer is heard again. A
 * deadline stayed in the past, so the timer fired in a loop. Guards `onNotCrashed` in
 * crash-reports.ts.
 */
export const evidenceTakenBack: Scenario = {
  name: 'retracted crash evidence leaves no timer due',
  run: (begin) => {
    const script = begin()
    const { leader, others } = script.bootstrap()
    const holder = others[0]
    script.hold({ when: 'crash' })
    script.crash(holder)
    script.until('the crash is reported', () => script.marks('crash-reported') > 1, 500)
    holder.start()
    const { events } = script.world
    script.run(1_000)
    const spent = script.world.events - events
    script.check(spent < 20_000, `a second takes a few thousand events, not ${spent}`)
    script.check(script.leader() === leader, 'the leader is unchanged')
    script.conclude()
  },
}

/**
 * A peer restarts from its disk during the term that it has stored (V1). Its election state
 * did not change, so the replicated state never learned the term and dropped every append. Guards
 * that the role is passed to the replicated state at startup (cluster.ts).
 */
export const restoredTerm: Scenario = {
  name: 'a peer restarted in the current term takes part again',
  run: (begin) => {
    const script = begin()
    const { leader, others } = script.bootstrap()
    const { term } = script.of(leader).election
    const restarted = others[0]
    script.crash(restarted)
    script.run(500)
    restarted.start()
    script.settle(2_000)
    script.done(script.set(restarted, '/a/1'))
    script.check(script.of(restarted).election.term === term, 'the term is the same')
    script.conclude()
  },
}
