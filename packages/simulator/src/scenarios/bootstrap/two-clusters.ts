/** Unrelated clusters on one network. */
import type { Scenario } from '../scenario.ts'

/**
 * Two clusters with different names share a network, and their peers keep discovering each other
 * (M1, L1). Each bootstraps separately and never lists a member of the other. Guards the cluster
 * name in every packet and every dial.
 */
export const twoClusters: Scenario = {
  name: 'two clusters of different names on one network never mix',
  run: (begin) => {
    const script = begin()
    for (let i = 0; i < 3; i++) script.start({ hasBootstrap: true })
    const other = begin({ beside: script })
    const { leader } = other.bootstrap()
    const mine = script.settle()
    for (let i = 0; i < 5; i++) {
      script.done(script.set(mine, '/a/1'))
      other.done(other.set(leader, '/a/1'))
    }
    other.crash(leader)
    script.run(3_000)
    leader.start()
    for (const one of [script, other]) {
      for (const peer of one.peers) {
        const known = one
          .of(peer)
          .membership.members()
          .map(({ name }) => name)
        const isOwn = known.every((name) => one.peers.some((own) => own.name === name))
        script.check(isOwn, `${peer.name} knows only its own cluster, not ${known}`)
      }
    }
    script.conclude()
    other.conclude()
  },
}
