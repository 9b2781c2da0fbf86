/** Creates the state machines of one peer, each with its stored state. */
import { Bootstrap, decodeVote, Election } from '@quorate/election'
import { assert, type PeerId, type Ports, voteValue } from '@quorate/kernel'
import { Membership } from '@quorate/membership'
import { type GrantLimits, ReplicatedState, type SessionId } from '@quorate/replicated-state'
import type { ClusterOptions } from './contract/cluster.ts'
import { supports } from './members/feature-support.ts'
import { firstRevision } from './settings/first-revision.ts'
import { decodeSettings, limitsOf } from './settings/settings.ts'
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
  grantLimits: GrantLimits,
  mayReplaceSession: (former: SessionId) => boolean,
): Machines {
  const { id, random, stored, boot, address, storage } = ports
  const { cluster, name, metadata, timing, algorithm, compaction, bootstrap } = options
  const now = ports.clock.now()
  const restored = stored?.values.get('founding')
  const { roundMs } = timing
  const membership = new Membership({ cluster, id, address, name, metadata, timing, random, now })
  const revisionFor = (voters: readonly PeerId[]): number => {
    const others = voters.filter((voter) => voter !== id).map((voter) => membership.get(voter))
    return storage.isDurable ? 0 : firstRevision(ports.clock.wall(), others)
  }
  return {
    membership,
    election: new Election({
      id,
      timing,
      algorithm,
      isReconfigurable: true,
      random,
      now,
      restored: restoredVote(stored?.values.get(voteValue)),
      hasRestarted: stored !== undefined,
    }),
    state: new ReplicatedState({
      id,
      boot,
      timing,
      random,
      restored: stored,
      isDurable: storage.isDurable,
      limitsOf,
      settingsOf: decodeSettings,
      grantLimits,
      mayReplaceSession,
      // That feature came with the same release as excerpts.
      maySendExcerpts: () =>
        membership
          .members()
          .every((one) => one.status === 'left' || supports(one, 'restore-keeps-keys')),
      // The nonce is random for each process run, and a run leads a term only once.
      termId: 1 + digestOfId(boot.nonce) * 2 ** 24 + digestOfId(id + boot.nonce),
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
            revisionFor,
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
