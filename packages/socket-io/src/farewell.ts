/**
 * Ends a sender or a server in good order. It leaves its account with each live replica, and waits
 * until each has its events. A replica that it cannot wait for gets the account from the others.
 */

import type { Account } from './account.ts'
import type { Group } from './group.ts'
import { RollCall, roundMs } from './roll-call.ts'

/** The peer ends the wait after 30 s, so the warning comes a little earlier. */
const maxRounds = 30_000 / roundMs
const warnAfterMs = 28_000
/** The wait for a replica that needs only the account. */
const briefRounds = 2_000 / roundMs
/** The peer keeps no older event, so waiting would bring it to no replica. */
const maxKeptMs = 120_000

const unconfirmed = 'stops before a replica has confirmed its events; check that replica'
const noReplica =
  'stops, and finds no replica for its events; unless all have stopped, check the key, the cluster and the discovery'

/** Passes on an account, without waiting for events. */
export async function handOver(group: Group, account: () => Account): Promise<RollCall> {
  const call = new RollCall(group, () => ({ sent: { ...group.marker, n: 0 }, account: account() }))
  for (let round = 0; round < briefRounds && !call.isDone; round++) await call.round()
  return call
}

export async function sayFarewell(group: Group): Promise<void> {
  const { server, channel } = group
  const warnAt = group.peer.jobs.time.dateNow() + warnAfterMs
  if (server === undefined) await group.met
  const account = server?.account ?? (() => ({ reports: group.reports }))
  const { n, idleMs } = group.marker
  const wasIdle = channel.isIdle
  const hasEvents = n > 0 && (server === undefined || idleMs < maxKeptMs)
  const first = await (hasEvents ? deliver(group, account, warnAt) : handOver(group, account))
  if (!channel.isIdle) await channel.flushed
  group.hasStopped = true
  server?.release()
  // Events that were still queued are confirmed once they have left.
  const hasMore = group.marker.n > n || (hasEvents && !wasIdle)
  const last = hasMore ? await deliver(group, account, warnAt) : first
  if (last.hasPeerStopped || first.answers.size + last.answers.size > 0 || group.marker.n === 0)
    return
  if (server?.missesServer() ?? (last.refusals.size === 0 || last.away.length > 0))
    group.warn(noReplica)
}

async function deliver(group: Group, account: () => Account, warnAt: number): Promise<RollCall> {
  const call: RollCall = new RollCall(group, (id) => ({
    sent: group.marker,
    account: call.answers.has(id) ? undefined : account(),
  }))
  const awaited = new Set<string>()
  // A replica that has answered knows the count, and reports a loss itself.
  const isSilent = (id: string) =>
    awaited.has(id) && !call.answers.has(id) && !call.refusals.has(id)
  for (let round = 0; round < maxRounds && !call.isDone; round++) {
    for (const id of call.missing) awaited.add(id)
    // A marker arrives in order, so it tells a replica what it will never get.
    if (call.answers.values().some(({ isBehind }) => isBehind)) group.mark()
    await call.round()
    if (call.hasPeerStopped || (!call.isDone && group.peer.jobs.time.dateNow() < warnAt)) continue
    const silent = [...call.missing, ...call.away].find(isSilent)
    if (silent !== undefined) group.warn(unconfirmed, silent)
  }
  return call
}
