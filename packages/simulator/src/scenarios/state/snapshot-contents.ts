/** State besides the keys that a copy receives in a snapshot (S1, L3). */
import type { SimulatedPeer } from '../../peer.ts'
import type { Scenario } from '../scenario.ts'
import { has } from './orphaned-keys.ts'

export const lockInSnapshot: Scenario = {
  name: 'a learner receives a held lock in a snapshot',
  run: (begin) => {
    const script = begin({ keepEntries: 10 })
    const { leader } = script.bootstrap()
    script.done(script.lock(leader, '/e/lock'))
    for (let i = 0; i < 60; i++) script.checkWrite(leader)
    const learner = script.start({ hasBootstrap: false })
    script.settle()
    script.check(script.marks('snapshot-installed') > 0, 'the learner has installed a snapshot')
    script.check(has(script, learner, '/e/lock'), 'the learner has the lock')
    script.conclude()
  },
}

/** A learner that had lost the counter would give a key another name than the voters do (L3). */
export const sequenceInSnapshot: Scenario = {
  name: 'a learner continues the sequential keys of a snapshot',
  run: (begin) => {
    const script = begin({ expect: 1, keepEntries: 10 })
    const { leader } = script.bootstrap()
    const sequential = {
      type: 'create',
      path: '/n/x/s-',
      ephemeral: false,
      sequential: true,
    } as const
    const create = (peer: SimulatedPeer) =>
      script.done(script.write(peer, (value) => ({ ...sequential, value })))
    create(leader)
    script.done(script.write(leader, () => ({ type: 'delete', path: '/n', recursive: true })))
    for (let i = 0; i < 60; i++) script.checkWrite(leader)
    const learners = script.startMany(3, { hasBootstrap: false })
    script.settle()
    script.check(script.marks('snapshot-installed') > 0, 'the learners have installed a snapshot')
    // By then the checker of W1 has opened its watches, on random paths.
    script.run(20_000)
    for (const learner of learners) create(learner)
    for (const name of script.of(leader).state.tree.children('/n/x')) {
      for (const peer of script.peers) script.read(peer, `/n/x/${name}`)
    }
    script.conclude()
  },
}
