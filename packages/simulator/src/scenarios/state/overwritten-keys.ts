/** Setting a key keeps its owner (S1) and renews its TTL (L3). */
import type { Scenario } from '../scenario.ts'
import { has } from './orphaned-keys.ts'

export const overwrittenLock: Scenario = {
  name: 'an ephemeral key that another peer sets keeps its owner',
  run: (begin) => {
    const script = begin()
    const { leader, others } = script.bootstrap()
    script.done(script.lock(others[0], '/e/lock'))
    script.checkWrite(leader, '/e/lock')
    script.done(script.write(leader, () => ({ type: 'delete', path: '/e/lock' })))
    script.conclude()
  },
}

export const renewedKey: Scenario = {
  name: 'a key that is set in time outlives its first TTL',
  run: (begin) => {
    const path = '/n/x/ttl'
    const script = begin()
    const { leader } = script.bootstrap()
    // By then the checker of W1 has opened its watches, on random paths.
    script.run(20_000)
    script.done(
      script.write(leader, (value) => ({
        type: 'create',
        path,
        value,
        ephemeral: false,
        ttlMs: 1_000,
      })),
    )
    script.run(600)
    script.checkWrite(leader, path)
    script.run(600)
    const isKept = has(script, leader, path)
    script.read(leader, path)
    script.run(10)
    script.checkWrite(leader, path)
    script.done(script.write(leader, () => ({ type: 'delete', path })))
    script.conclude()
    script.check(isKept, 'the key has outlived its first TTL')
  },
}
