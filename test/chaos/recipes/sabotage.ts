/** Deliberate bugs for each recipe, to show that its checker detects them. */

import { setTimeout as delay } from 'node:timers/promises'
import { overlaid, withOnlyLastName, withState } from '@quorate/test-support/overridden-peer'
import type { Peer, State } from 'quorate'
import type { Recipe } from './fact.ts'

/** About as long as a job pauses between two calls. */
const raceMs = 200

/** Returns the sabotaged peer for a recipe. A double barrier is sabotaged by its count instead. */
export function sabotaged(peer: Peer, recipe: Recipe): Peer {
  return withState(peer, (state) => changes[recipe](state))
}

const changes: Readonly<Record<Recipe, (state: State) => object>> = {
  election: withOnlyLastName,
  'read-write': withOnlyLastName,
  semaphore: withOnlyLastName,
  'double-barrier': () => ({}),
  queue: (state) => racing(state, (path) => path.includes('/taken/') && !path.includes('/by-')),
  counter: (state) => ({
    tryAdd: async (path: string, delta: bigint, { signal }: { signal?: AbortSignal }) => {
      const key = await state.get(path, { signal })
      const sum = BigInt(Buffer.from(key?.value ?? []).toString()) + delta
      await delay(raceMs)
      const { revision } = await state.set(path, Buffer.from(`${sum}`), { signal })
      return { sum, revision }
    },
  }),
  config: (state) => racing(state),
  barrier: (state) => ({
    local: overlaid(state.local, { get: (path: string) => state.local.get(path) ?? { path } }),
  }),
  services: (state) => ({
    create: (path: string, value: Uint8Array, options: object) =>
      state.create(path, value, { ...options, ephemeral: false }),
  }),
  scheduler: withLostRecords,
  shards: withPrivateShardKeys,
}

/** Drops every fifth write of a schedule's record, so that its occurrence falls due again. */
function withLostRecords(state: State): object {
  let writes = 0
  return {
    transaction() {
      const real = state.transaction()
      const set = real.set.bind(real)
      const isLost = (path: string) => path.startsWith('/recipes/schedules/') && ++writes % 5 === 0
      return Object.assign(real, { set: (path, value) => (isLost(path) ? real : set(path, value)) })
    },
  }
}

/**
 * Skips the checks of the chosen paths, so that a write overwrites a change since its read. That
 * shows only if two processes race. So a write that skipped a check is delayed, and the processes
 * take no turns: once they do, they may never race again.
 */
function racing(state: State, isSkipped = (_path: string) => true): object {
  return {
    create: async (...call: Parameters<State['create']>) => {
      if (call[0].startsWith('/recipes/turns/')) throw new Error('the sabotage refuses a turn')
      return await state.create(...call)
    },
    transaction: () => {
      const real = state.transaction()
      let hasSkipped = false
      const check = (...call: Parameters<typeof real.check>) => {
        if (isSkipped(call[0])) hasSkipped = true
        else real.check(...call)
      }
      const commit = async (...call: Parameters<typeof real.commit>) => {
        if (hasSkipped) await delay(raceMs)
        return await real.commit(...call)
      }
      return overlaid(real, { check, commit })
    },
  }
}

/** Gives each process its own key for a shard, so that a claim excludes no other. */
function withPrivateShardKeys(state: State): object {
  const own = (path: string) => (/\/shard-\d+$/.test(path) ? `${path}.${process.pid}` : path)
  return {
    local: overlaid(state.local, { get: (path: string) => state.local.get(own(path)) }),
    transaction: () => {
      const real = state.transaction()
      const steps: Pick<typeof real, 'check' | 'create' | 'delete'> = {
        check: (path, condition) => real.check(own(path), condition),
        create: (path, value, options) => real.create(own(path), value, options),
        delete: (path) => real.delete(own(path)),
      }
      return overlaid(real, steps)
    },
  }
}
