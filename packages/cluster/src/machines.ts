/** Creates the state machines of one peer, each with its stored state. */
import { Bootstrap, decodeVote, Election } from '@quorate/election'
import { assert, type PeerId, type Ports, startAt, voteValue } from '@quorate/kernel'
import { Membership } from '@quorate/membership'
import { ReplicatedState, type ReplicatedStateOptions } from '@quorate/replicated-state'
import type { ClusterOptions } from './contract/cluster.ts'
import { supports } from './members/feature-support.ts'
import { decodeSettings, limitsOf } from './settings/settings.ts'
import { clockRevision } from './tokens/former-rules.ts'
import { digestOfId } from './wire/tags.ts'

export const machineNames = ['membership', 'bootstrap', 'election', 'state'] as const

export interface Machines {
  readonly membership: Membership
  readonly election: Election
  readonly state: ReplicatedState
  /** Only with `bootstrap.expect`. */
  readonly bootstrap: Bootstrap | undefined
}

export function createMachines(
  ports: Ports,
  options: ClusterOptions,
  settings: Uint8Array,
  rules: Required<Pick<ReplicatedStateOptions, 'mayReplaceSession' | 'grantLimits'>> & {
    readonly sendsCopies: (to: PeerId) => boolean
    readonly mayBootstrap: () => boolean
  },
): Machines {
  const { id, random, stored, boot, address, storage } = ports
  const { cluster, name, metadata, timing, algorithm, compaction, bootstrap } = options
  const now = ports.clock.now()
  const restored = stored?.values.get('founding')
  const { roundMs } = timing
  // The guards of `expect` take a live member for one that has answered.
  const member = { cluster, id, address, name, metadata, verifiesAll: rules.mayBootstrap }
  const membership = new Membership({ ...member, timing, random, now })
  const election = new Election({
    id,
    timing,
    algorithm,
    isReconfigurable: true,
    random,
    now,
    restored: restoredVote(stored?.values.get(voteValue)),
    hasRestarted: stored !== undefined,
  })
  const startFor = (voters: readonly PeerId[]) => {
    const wallMs = ports.clock.wall()
    if (voters.every((voter) => supports(membership.get(voter), 'token-scale', options.features)))
      return { tokenStartMs: startAt(wallMs) }
    return storage.isDurable ? {} : { revision: clockRevision(wallMs) }
  }
  return {
    membership,
    election,
    state: new ReplicatedState({
      id,
      boot,
      timing,
      random,
      restored: stored,
      isDurable: storage.isDurable,
      limitsOf,
      settingsOf: decodeSettings,
      ...rules,
      // The nonce is random for each process run, and a run leads a term only once.
      termId: 1 + digestOfId(boot.nonce) * 2 ** 24 + digestOfId(id + boot.nonce),
      hasLease: (at) => election.isLeader(at),
      groupSize: () => membership.liveCount,
      gossip: ports.gossip !== undefined,
      ...(compaction === undefined ? {} : { compaction }),
    }),
    bootstrap:
      typeof bootstrap !== 'object'
        ? undefined
        : new Bootstrap({
            id,
            expect: bootstrap.expect,
            settings,
            startFor,
            random,
            roundMs,
            restored,
          }),
  }
}

/** Decodes the stored vote. A voter that cannot read it must stop, because it could vote twice. */
function restoredVote(bytes: Uint8Array | undefined): ReturnType<typeof decodeVote> {
  if (bytes === undefined) return undefined
  const vote = decodeVote(bytes)
  assert(vote !== undefined, 'the stored vote can be read')
  return vote
}
