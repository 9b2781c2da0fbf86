import type { Scenario } from '../scenario.ts'

/**
 * Another device gets the address of a running lock holder. It resets the links and refuses new
 * ones, as a shut gateway does. On another machine, that ends no lease (E3) and no session (S2).
 */
export const addressGivenAway: Scenario = {
  name: 'another device refuses connections at the address of a lock holder',
  run: (begin) => {
    for (const isLeader of [false, true]) {
      const script = begin({ isOneMachine: false })
      const { leader, others } = script.bootstrap()
      const holder = isLeader ? leader : others[0]
      script.check(script.done(script.lock(holder, '/lock')).result?.ok === true, 'it has the lock')
      script.run(500)
      script.shutGateway(holder)
      const isFree = () => script.of(others[1]).state.tree.get('/lock') === undefined
      script.until('the lock is free', isFree, 10_000)
      script.check(!script.runOf(holder).host.isSessionHeld, 'the holder has given up before')
      script.conclude()
    }
  },
}
