/** Operations that are slow to apply. */
import type { Operation } from '@quorate/replicated-state'
import type { Scenario } from '../scenario.ts'
import type { Script } from '../script.ts'

/** The time to apply one change on a slow, shared processor. */
const changeMs = 0.06
const transactionsOfEach = 30
const steps = 128
const slash = 0x2f

/** Makes each peer block its event loop while it applies changes. */
function applyingTakesTime(script: Script): void {
  const owed = new Map<string, number>()
  script.simulation.watch({
    onNotice: ({ name }, notice) => {
      if (notice.type !== 'applied') return
      owed.set(name, (owed.get(name) ?? 0) + notice.batch.changes.length * changeMs)
    },
    onStep: ({ name, process }) => {
      const forMs = owed.get(name) ?? 0
      if (forMs === 0 || process.isPaused) return
      owed.delete(name)
      process.pause()
      script.world.after(forMs, () => process.resume())
    },
  })
}

/**
 * All peers together submit more work than can be applied within a lease. If clients only counted
 * operations, all of it would be in flight at once. The leader would apply it in one event-loop
 * iteration and lose its leadership. Guards `weightOf` (operation.ts), which clients use to
 * throttle themselves.
 */
export const heavyTransactions: Scenario = {
  name: 'large concurrent transactions cause no election',
  run: (begin) => {
    const script = begin()
    const { leader } = script.bootstrap()
    const { term } = script.of(leader).election
    applyingTakesTime(script)
    // Checkers identify an operation by its first value, and no value may be written twice.
    const transaction = (value: Uint8Array): Operation => ({
      type: 'transaction',
      steps: Array.from({ length: steps }, (_, i) => ({
        type: 'set',
        path: `/heavy/${i}`,
        value: i === 0 ? value : Uint8Array.of(...value, slash, i),
      })),
    })
    const writes = script.peers.flatMap((peer) =>
      Array.from({ length: transactionsOfEach }, () => script.write(peer, transaction)),
    )
    const areDone = () => writes.every(({ result }) => result !== undefined)
    script.until('all are answered', areDone, 5_000)
    const areApplied = writes.every(({ result }) => result?.ok === true)
    script.check(areApplied, 'all were applied')
    script.check(script.of(leader).election.term === term, 'there was no election')
    script.conclude()
  },
}
