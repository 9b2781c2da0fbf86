/** Deliberate bugs for each recipe, to show that its checker detects them. */

import { overlaid, withoutChecks, withState } from '@quorate/test-support/overridden-peer'
import type { Peer, State } from 'quorate'
import type { Recipe } from './fact.ts'

/** Returns the sabotaged peer for a recipe. A double barrier is sabotaged by its count instead. */
export function sabotaged(peer: Peer, recipe: Recipe): Peer {
  return withState(peer, (state) => changes[recipe](state))
}

const changes: Readonly<Record<Recipe, (state: State) => object>> = {
  election: withoutEarlierContenders,
  'read-write': withoutEarlierContenders,
  semaphore: withoutEarlierContenders,
  'double-barrier': () => ({}),
  queue: withoutTakings,
  counter: (state) => ({ ...withoutChecks(state), tryAdd: undefined }),
  config: withoutChecks,
  barrier: (state) => ({
    local: overlaid(state.local, { get: (path: string) => state.local.get(path) ?? { path } }),
  }),
  services: (state) => ({
    create: (path: string, value: Uint8Array, options: object) =>
      state.create(path, value, { ...options, ephemeral: false }),
  }),
  scheduler: (state) => ({ ...withoutEarlierContenders(state), ...withoutChecks(state) }),
  shards: withPrivateShardKeys,
}

/** Hides all contenders except the last. */
function withoutEarlierContenders({ local }: State): object {
  return {
    local: overlaid(local, {
      children: (path: string) => {
        const { names, cursor } = local.children(path)
        return { names: names.slice(-1), cursor }
      },
    }),
  }
}

/** Lets a consumer take an item that another has taken since it was read. */
function withoutTakings(state: State): object {
  return {
    transaction: () => {
      const real = state.transaction()
      const check = (...words: Parameters<typeof real.check>) => {
        const isCount = words[0].includes('/taken/') && !words[0].includes('/by-')
        if (!isCount) real.check(...words)
      }
      return overlaid(real, { check })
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
