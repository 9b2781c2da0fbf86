/**
 * Gives a command the keys to show. Without a quorum they are a survivor's, and may be stale. The
 * command then exits with 3, unless the user has passed `--stale`.
 */

import {
  type CopyView,
  lookAtOutage,
  newestState,
  type Outage,
  ownState,
  viewOf,
} from '@quorate/inspect'
import type { Peer } from '@quorate/peer'
import type { CopyScope } from '@quorate/peer/internal'
import { Option } from 'commander'
import type { CommandContext } from '../context.ts'
import { exitCodes, Failure } from '../failure.ts'
import { byteMeter } from './copy-meter.ts'
import { copyOrJoin, noQuorumFailure } from './join.ts'
import { adviceLines, staleText } from './outage-text.ts'

export interface StaleFlag {
  readonly stale?: boolean
}

interface ShowOptions extends StaleFlag {
  /** All that the command reads. The view may lack any other key. */
  readonly scope: CopyScope
  /** Whether the command shows stale keys only with `--stale`. It then copies none without it. */
  readonly needsFlag?: boolean
}

export interface Keys {
  readonly view: CopyView
  readonly isStale: boolean
  /** Adds `isStale` to a JSON result that is stale. */
  readonly marked: <T extends object>(result: T) => T
  /** Updates a view that does not follow the log. Resolves to false if there is no quorum. */
  readonly refresh?: () => Promise<boolean>
}

export function staleOption(): Option {
  return new Option('--stale', "without a quorum, accept a surviving peer's data and exit with 0")
}

/** Calls `show` with keys that reflect every earlier write, or else with the newest that a peer has. */
export async function showKeys(
  context: CommandContext,
  { scope, stale, needsFlag }: ShowOptions,
  show: (keys: Keys) => Promise<void>,
): Promise<void> {
  const { peer, copy } = await context.findKeys(scope)
  const currentView = async (of: typeof copy) =>
    of !== undefined || (await isSynced(context, peer)) ? viewOf(peer, undefined, of) : undefined
  const current = await currentView(copy)
  if (current !== undefined) {
    const refresh = async () => {
      if (copy === undefined) return true
      const next = await currentView(await copyOrJoin(peer, scope, context.joinOptions))
      Object.assign(current, next)
      return next !== undefined
    }
    return await show({ view: current, isStale: false, marked: (result) => result, refresh })
  }
  const outage = await lookAtOutage(peer, context.signal)
  for (const line of adviceLines(outage)) context.output.note(line)
  if (needsFlag && !stale) throw staleFailure(peer, outage)
  const view = await staleView(context, peer, outage, scope)
  try {
    await show({ view, isStale: true, marked: (result) => ({ ...result, isStale: true }) })
  } catch (error) {
    // That a key is missing, or that a reader has had enough, must not hide the outage from a script.
    if (stale || !(error instanceof Failure)) throw error
    if (error.exitCode !== exitCodes.ok) context.output.note(error.message)
  }
  if (!stale) throw staleFailure(peer, outage)
}

function staleFailure(peer: Peer, outage: Outage): Failure {
  const { exitCode, message } = noQuorumFailure(peer, outage)
  return new Failure(exitCode, `${message}; to accept stale data, pass --stale`)
}

/** Whether a linearizable read succeeds. While disks are full it does so without a session. */
export async function isSynced(context: CommandContext, peer: Peer): Promise<boolean> {
  if (!peer.state.session.isHeld && peer.leader === undefined) return false
  try {
    await context.ask(peer, (options) => peer.state.sync(options))
    return true
  } catch (error) {
    if (error instanceof Failure && error.exitCode === exitCodes.unavailable) return false
    throw error
  }
}

async function staleView(
  { output, signal }: CommandContext,
  peer: Peer,
  outage: Outage,
  scope: CopyScope,
): Promise<CopyView> {
  const state = await newestState(peer, outage, ownState(peer), signal, byteMeter(output), scope)
  if (state === undefined) {
    const { exitCode, message } = noQuorumFailure(peer, outage)
    throw new Failure(exitCode, `${message}; the keys are unknown, because no peer could send them`)
  }
  output.note(`quorate: warning: no quorum, so the data is ${staleText(state.source)}`)
  return viewOf(peer, { copy: state.copy, names: outage.voters ?? [] })
}
