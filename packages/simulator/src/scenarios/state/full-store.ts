/** A store that is full, and the reserve that keeps locks working in it (S9). */
import { defaultLimits } from '@quorate/replicated-state'
import type { SimulatedPeer } from '../../peer.ts'
import { dispatch } from '../../process-run.ts'
import type { Write } from '../../workload/history.ts'
import type { Scenario } from '../scenario.ts'
import type { Script } from '../script.ts'

const storeBytes = 12_000
const queue = '/recipes/queues/mails'
const lockOf = (name: string | number) => `/recipes/locks/${name}/lock`

/** Puts items until less than one fits, without being refused. */
function fill(script: Script, peer: SimulatedPeer): void {
  for (let i = 10; script.of(peer).state.replica.bytes + 600 < storeBytes; i++) {
    script.checkWrite(peer, `${queue}/items/${i}`)
  }
}

function isRefused(script: Script, write: Write): boolean {
  const { result } = script.done(write)
  return result !== undefined && 'error' in result && result.error.code === 'store-full'
}

export const locksInFullStore: Scenario = {
  name: 'a store that a queue has filled grants locks from the first call on',
  run: (begin) => {
    const script = begin({ storeBytes })
    const { leader, others } = script.bootstrap()
    const [caller, other] = others
    fill(script, leader)
    const first = script.lock(caller, lockOf(1))
    const put = script.set(caller, `${queue}/items/more`)
    const overwrite = script.set(caller, `${queue}/items/10`)
    const locks = [first, script.lock(caller, lockOf(2)), script.lock(other, '/e/lock')]
    for (const lock of locks) script.check(script.done(lock).result?.ok === true, 'it is granted')
    script.done(overwrite)
    script.check(isRefused(script, put), 'the put is refused')
    script.check(isRefused(script, script.set(other, '/a/1')), 'data cannot use the reserve')
    const holder = script.lock(other, `${queue}/taken/10/by`)
    script.check(isRefused(script, holder), "a queue's ephemeral key cannot use the reserve")
    script.crash(leader)
    script.failover(leader, 5_000)
    script.check(script.done(script.lock(other, lockOf(3))).result?.ok === true, 'it lasts')
    leader.start()
    script.conclude()
  },
}

export const promotionInFullStore: Scenario = {
  name: 'a delayed item becomes due above the limit, in the space that its queue has freed',
  run: (begin) => {
    const script = begin({ storeBytes })
    const [caller] = script.bootstrap().others
    for (const name of ['1', '2']) script.checkWrite(caller, `${queue}/delayed/${name}`)
    fill(script, caller)
    for (const name of [1, 2, 3]) script.done(script.lock(caller, lockOf(name)))
    const promote = (name: string) =>
      script.write(caller, (value) => ({
        type: 'transaction',
        steps: [
          { type: 'delete', path: `${queue}/delayed/${name}` },
          { type: 'set', path: `${queue}/items/${name.repeat(200)}`, value },
        ],
      }))
    script.check(isRefused(script, promote('1')), 'the queue has freed nothing')
    script.done(script.write(caller, () => ({ type: 'delete', path: `${queue}/items/10` })))
    script.check(isRefused(script, script.set(caller, `${queue}/items/9`)), 'a put is refused')
    script.check(script.done(promote('1')).result?.ok === true, 'it uses the freed space')
    script.done(promote('2'))
    script.conclude()
  },
}

export const loweredLimitInSnapshot: Scenario = {
  name: 'a learner receives a store that is far above a lowered limit',
  run: (begin) => {
    const script = begin({ keepEntries: 10 })
    const { leader } = script.bootstrap()
    // With their implicit parents, these keys exceed the lowered limit and the smallest reserve.
    const levels = `/${'x'.repeat(32)}`.repeat(30)
    for (let i = 0; i < 32; i++) script.checkWrite(leader, `/${i}${levels}`)
    const change = { feature: 'reconfigure', limits: { ...defaultLimits, storeBytes } } as const
    dispatch(script.runOf(leader), { type: 'change-settings', id: 1, change })
    script.until('it is lowered', () => script.of(leader).limits.storeBytes === storeBytes, 1_000)
    script.check(script.done(script.lock(leader, lockOf(1))).result?.ok === true, 'it is granted')
    for (let i = 0; i < 40; i++) script.done(script.set(leader, '/a/1'))
    const learner = script.start({ hasBootstrap: false })
    script.settle()
    script.check(script.marks('snapshot-installed') > 0, 'the learner has installed a snapshot')
    script.check(script.done(script.lock(learner, lockOf(2))).result?.ok === true, 'it agrees')
    script.conclude()
  },
}
