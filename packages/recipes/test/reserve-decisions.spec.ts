/**
 * The state machine decides by a key's folder whether it may use the reserve of a full store. A new
 * recipe needs a row here. Changing a released row changes how entries apply, and needs a feature.
 */
import assert from 'node:assert/strict'
import { shareOfKey } from '@quorate/replicated-state'
import { longestKey, type RecipeKind, recipePath, suffixes } from '../src/names/recipe-keys.ts'

/** The share of the reserve that each kind's keys may use. */
const decisions: Record<RecipeKind, { ephemeral: number; persistent: number }> = {
  // Their holders have only ephemeral keys.
  elections: { ephemeral: 1, persistent: 0 },
  locks: { ephemeral: 1, persistent: 0 },
  'read-write-locks': { ephemeral: 1, persistent: 0 },
  semaphores: { ephemeral: 1, persistent: 0 },
  services: { ephemeral: 1, persistent: 0 },
  // A member needs their persistent keys before it can hold anything.
  'double-barriers': { ephemeral: 1, persistent: 1 },
  schedules: { ephemeral: 1, persistent: 1 },
  shards: { ephemeral: 1, persistent: 1 },
  // Their persistent keys are the application's data.
  barriers: { ephemeral: 1, persistent: 0 },
  counters: { ephemeral: 1, persistent: 0 },
  // These can be many, and must leave space for locks.
  'rate-limiters': { ephemeral: 0.5, persistent: 0.5 },
  queues: { ephemeral: 0, persistent: 0 },
}

describe('the reserve of a full store', () => {
  for (const kind of Object.keys(suffixes) as RecipeKind[]) {
    it(`gives ${kind} the share that was decided, with plain and escaped names`, () => {
      assert.ok(decisions[kind], `decide whether ${kind} may use the reserve, and add its row`)
      for (const name of ['plain', '..']) {
        const key = longestKey(kind, recipePath(kind, name))
        const shares = { ephemeral: shareOfKey(key, true), persistent: shareOfKey(key, false) }
        assert.deepEqual(shares, decisions[kind], key)
      }
    })
  }
})
