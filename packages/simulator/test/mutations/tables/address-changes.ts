/** Injected bugs in the handling of a new address. `all.ts` explains the rows. */
import {
  oldAddressRefuses,
  soleVoterMoves,
} from '../../../src/scenarios/network/address-changes.ts'
import type { Mutation } from '../mutation.ts'

const file = 'cluster/src/routing/route-input.ts'
const endLease = "context.to('election', { type: 'resumed' })"
const endSession = "context.to('state', { type: 'lost' })"

export const addressMutations: readonly Mutation[] = [
  {
    invariant: 'N1',
    name: 'a peer that moves closes its sockets before it gives up its session',
    edits: [{ file, find: endSession, replace: '' }],
    scenario: soleVoterMoves,
  },
  {
    invariant: 'N1',
    name: 'a leader that moves closes its sockets before it gives up its lease',
    edits: [{ file, find: `${endLease}\n      ${endSession}`, replace: endSession }],
    scenario: soleVoterMoves,
  },
  {
    invariant: 'N1',
    name: 'a refusal at the former address of a peer counts as its crash',
    edits: [
      {
        file: 'cluster/src/lan/assemble.ts',
        find: 'isForwarded: true,',
        replace: '',
      },
    ],
    scenario: oldAddressRefuses,
  },
]
