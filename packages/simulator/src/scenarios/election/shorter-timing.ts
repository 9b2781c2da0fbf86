/** The timing becomes shorter while a lease or a session still counts on the longer one (E3, S2). */
import { lanTiming, localTiming, type Timing } from '@quorate/kernel'
import type { SimulatedPeer } from '../../peer.ts'
import { dispatch } from '../../process-run.ts'
import type { Scenario } from '../scenario.ts'
import type { Script } from '../script.ts'
import { has } from '../state/orphaned-keys.ts'

/** Returns once the connected voters have applied the change. */
function retime(script: Script, leader: SimulatedPeer, timing: Timing): void {
  const before = script.marks('settings-changed')
  const change = { feature: 'reconfigure', timing } as const
  dispatch(script.runOf(leader), { type: 'change-settings', id: 1, change })
  script.until('the change is appended', () => script.marks('settings-changed') > before, 2_000)
  script.run(20)
}

/** Guards `promise` in stickiness.ts. */
export const shorterElectionTimeout: Scenario = {
  name: 'a leader is isolated just after the election timeout has become shorter',
  run: (begin) => {
    const script = begin({ linkBreakMs: 60_000 })
    const { leader } = script.bootstrap()
    retime(script, leader, localTiming)
    script.isolate(leader)
    script.failover(leader, 3_000)
    script.conclude()
  },
}

/** Guards `expiryMs` in replicated-state/src/client/session-timeouts.ts. */
export const shorterSessionTimeout: Scenario = {
  name: 'a holder is isolated just before the session timeout becomes shorter',
  run: (begin) => {
    const script = begin({ linkBreakMs: 60_000 })
    const { leader, others } = script.bootstrap()
    const [holder] = others
    script.done(script.lock(holder, '/e/lock'))
    script.isolate(holder)
    retime(script, leader, { ...lanTiming, sessionTimeoutMs: 1_250 })
    script.until('the lock is free', () => !has(script, leader, '/e/lock'), 7_000)
    script.conclude()
  },
}
