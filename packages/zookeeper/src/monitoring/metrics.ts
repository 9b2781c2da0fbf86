/** The figures of `mntr`, under ZooKeeper's names. One that cannot be measured is undefined. */
import type { GatewayContext } from '../connections/context.ts'
import { costs } from '../turns/budget.ts'
import type { Monitored } from './monitored.ts'

/** Clients choose their features by this version. */
export const version = '3.8.0-quorate'

/** A follower that lacks more entries than are normally in flight is not in sync. */
const maxSyncedLag = 4_096

export function metricsOf({ context, connections, watches }: Monitored): object {
  const { tree, records, leases } = context.copy
  const { received, sent, latency } = context.traffic
  const { uptimeMs, openFiles, maxFiles } = context.options.figures?.() ?? {}
  const closed = [...context.closed].map(([why, count]) => [
    `closed_${why.replaceAll('-', '_')}`,
    count,
  ])
  return {
    version,
    server_state: modeOf(context),
    avg_latency: latency.avg,
    max_latency: latency.max,
    min_latency: latency.min,
    packets_received: received,
    packets_sent: sent,
    num_alive_connections: connections.size,
    outstanding_requests: context.outstanding,
    znode_count: tree.size,
    watch_count: watches.size,
    global_sessions: leases.size,
    ephemerals_count: countEphemerals(context),
    approximate_data_size: tree.bytes + records.bytes,
    open_file_descriptor_count: openFiles,
    max_file_descriptor_count: maxFiles,
    uptime: uptimeMs,
    quorum_size: context.options.peer.cluster.state.committedVoters.length,
    ...followersOf(context),
    ...Object.fromEntries(closed),
  }
}

export function modeOf({ options }: GatewayContext): string {
  return options.peer.cluster.election.role === 'leader' ? 'leader' : 'follower'
}

function countEphemerals({ copy: { leases, sessions }, budget }: GatewayContext): number {
  const owners = [...leases.alive(), ...sessions.alive()]
  budget.spend(costs.item * owners.length)
  return owners.reduce((sum, { keys }) => sum + keys.size, 0)
}

/** Only the leader knows its followers: the other voters that are alive. */
function followersOf({ options }: GatewayContext): object {
  const { state, membership, election } = options.peer.cluster
  const { leading } = state
  if (leading === undefined) return {}
  const lags = state.committedVoters
    .filter((voter) => voter !== election.leader && membership.get(voter)?.status === 'alive')
    .map((voter) => leading.lagOf(voter) ?? Number.POSITIVE_INFINITY)
  const synced = lags.filter((lag) => lag <= maxSyncedLag)
  return { followers: lags.length, synced_followers: synced.length }
}
