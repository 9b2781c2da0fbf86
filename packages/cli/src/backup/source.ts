/** Finds the state that a backup saves. */
import { lookAtOutage, newestState, ownState } from '@quorate/inspect'
import type { Peer } from '@quorate/peer'
import type { StateCopy } from '@quorate/replicated-state'
import { byteMeter } from '../connection/copy-meter.ts'
import { noQuorumFailure } from '../connection/join.ts'
import type { CommandContext } from '../context.ts'
import { accessTo } from './writing.ts'

/**
 * Resolves with a copy that has every earlier write. Voters that cannot write open no session, and
 * may elect no leader. If their directories were deleted, their memory has the only copy of the keys,
 * so the newest state of a running peer is taken then.
 */
export async function findSource(context: CommandContext, peer: Peer): Promise<StateCopy> {
  const { output, signal } = context
  if (peer.state.session.isHeld) {
    await context.ask(peer, (options) => peer.state.sync(options))
    return accessTo(peer).view.state.replica
  }
  const outage = await lookAtOutage(peer, signal)
  if (outage.cause !== 'disks-full') throw noQuorumFailure(peer)
  const state = await newestState(peer, outage, ownState(peer), signal, byteMeter(output))
  if (state === undefined) throw noQuorumFailure(peer)
  const { revision } = state.source
  output.note(
    `quorate: warning: too few voters can write, so the backup has the newest keys of the running peers, at revision ${revision}`,
  )
  return state.copy ?? accessTo(peer).view.state.replica
}
