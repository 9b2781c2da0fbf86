/** Suspended machines, whose monotonic clock stops while the other peers keep running. */

import type { Scenario } from '../scenario.ts'
import { has } from '../state/orphaned-keys.ts'

/**
 * A leader is suspended for longer than its lease, and another is elected. When the first one
 * wakes, its lease is still valid by its monotonic clock (E3). Guards that `isLeader` in
 * src/host.ts checks both clocks: it must be false even before the state machine has received any
 * input.
 */
export const suspendedLeader: Scenario = {
  name: 'a suspended leader',
  run: (begin) => {
    // The seed decides whether timers or sockets run first on waking.
    for (const seed of [1, 2, 3]) {
      const script = begin({ seed, linkBreakMs: 60_000 })
      const { leader } = script.bootstrap()
      const { host, process } = script.runOf(leader)
      script.suspend(leader)
      script.failover(leader, 3_000)
      const isBelieved = host.cluster.election.isLeader(process.clock.now())
      script.check(isBelieved, 'the old lease is still valid by the monotonic clock')
      script.check(!host.isLeader, 'isLeader is false on waking')
      script.resume(leader)
      script.check(
        script.marks('suspension-noticed') <= 1,
        'it notices the suspension at most once',
      )
      script.until(
        'the old leader follows',
        () => host.cluster.election.leader === script.leader()?.id,
        1_000,
      )
      script.check(script.marks('suspension-noticed') === 1, 'it has noticed the suspension')
      script.conclude()
    }
  },
}

/**
 * A session holder is suspended until the cluster has released its keys. When it wakes, most of the
 * session remains by its monotonic clock, and an old acknowledgement is waiting in its socket (S2).
 * Guards `isSessionHeld` in src/host.ts, and `resumed` in
 * replicated-state/src/client/own-session.ts: the acknowledgement must not revive the session.
 */
export const suspendedHolder: Scenario = {
  name: 'a suspended session holder',
  run: (begin) => {
    for (const seed of [1, 2, 3]) {
      const script = begin({ seed, linkBreakMs: 60_000 })
      const { leader, others } = script.bootstrap()
      const holder = others[0]
      const { host, process } = script.runOf(holder)
      script.done(script.lock(holder, '/e/lock'))
      const session = host.cluster.state.session
      const acks = script.hold({ from: leader, to: holder, when: 'keep-alive-ack' })
      script.until('an acknowledgement is sent', () => acks.count > 0, 1_000)
      script.suspend(holder)
      acks.release()
      script.until('the lock is free', () => !has(script, leader, '/e/lock'), 7_000)
      script.check(
        session?.isAlive(process.clock.now()) === true,
        'the session is valid by the monotonic clock',
      )
      script.check(!host.isSessionHeld, 'isSessionHeld is false on waking')
      script.resume(holder)
      script.run(0.01)
      script.check(!host.isSessionHeld, 'the session stays lost')
      const isFresh = () =>
        host.isSessionHeld && host.cluster.state.session?.handle !== session?.handle
      script.until('it has a new session', isFresh, 1_000)
      script.done(script.lock(holder, '/e/lock'))
      script.conclude()
    }
  },
}

/**
 * A session holder is suspended repeatedly, each time too briefly to notice. Both of its clocks run
 * as slowly as allowed, and the other peers' clocks as fast (S2). Guards `safeShareMs` in
 * kernel/src/timing.ts, which also subtracts the time that a slow wall clock can hide.
 */
export const suspendedBriefly: Scenario = {
  name: 'a session holder that is suspended briefly, and often',
  run: (begin) => {
    const script = begin({ seed: 3, linkBreakMs: 60_000 })
    const { leader, others } = script.bootstrap()
    const [holder, third] = others
    script.done(script.lock(holder, '/e/lock'))
    const { clock } = script.runOf(holder).process
    const slowness = 0.02
    const run = (ms: number) => {
      for (let passed = 0; passed < ms; passed++) {
        script.run(1)
        clock.stepWall(-slowness)
      }
    }
    clock.setRate(1 - slowness)
    for (const other of [leader, third]) script.runOf(other).process.clock.setRate(1 + slowness)
    run(2_000)
    script.isolate(holder)
    for (let i = 0; i < 6; i++) {
      script.suspend(holder)
      run(24)
      script.resume(holder)
      run(1_176)
    }
    script.conclude()
  },
}
