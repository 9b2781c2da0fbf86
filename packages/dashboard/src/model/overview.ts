/** The view of the cluster's status and peers. */
import { type ClusterRisks, isCommand, roleOf, type ZoneNames } from '@quorate/inspect'
import type { Member, Peer } from '@quorate/peer'
import { blockedSecondsOf } from '@quorate/peer/internal'
import type { DashboardOptions, PeerAction } from '../options.ts'
import type { Outage, Overview, PeerRow, RiskRow } from '../protocol.ts'
import type { Standing } from './outage-watch.ts'

const collator = new Intl.Collator('en', { numeric: true })
const maxRisks = 20
const maxWordings = 3

export function overviewOf(
  peer: Peer,
  { freshness, outage, state, view }: Standing,
  options: DashboardOptions,
  zones: ZoneNames,
): Omit<Overview, 'events' | 'samples' | 'loss' | 'risks'> {
  const { cluster, term, leader } = peer.inspect()
  const { voters, missing } = outage ?? ownVotersOf(peer)
  const { keys = null, bytes = null } = state?.store ?? {}
  return {
    cluster: cluster.name,
    cursor: view.state.cursor,
    self: peer.id,
    now: peer.jobs.time.dateNow(),
    term: outage?.term ?? term,
    leader: leader?.id,
    quorum: {
      isAvailable: outage === undefined,
      voters: voters?.length ?? null,
      up: voters && missing && voters.length - missing.length,
    },
    store: { keys, bytes, revision: state?.source.revision ?? null },
    freshness,
    outage,
    source: outage && state?.source,
    peers: peersOf(peer, outage, options).map((row) => ({ ...row, zone: zones.of(row.id) })),
    canAct: options.readOnly !== true,
    actions: (options.actions ?? []).map(({ label }) => label),
  }
}

function ownVotersOf({ quorum: { voters, missing } }: Peer): Pick<Outage, 'voters' | 'missing'> {
  return {
    voters,
    missing: missing.map(({ id, name, isFull, isStalled }) => ({
      id,
      name,
      address: null,
      status: isFull ? 'disk full' : isStalled ? 'stalled' : 'unreachable',
    })),
  }
}

function peersOf(peer: Peer, outage: Outage | undefined, options: DashboardOptions): PeerRow[] {
  const { voters, missing } = outage ?? ownVotersOf(peer)
  const reached = new Map(outage?.reachable.map((one) => [one.id, one]))
  const isListed = (member: Member) =>
    !isCommand(member) ||
    member.id === peer.id ||
    member.status === 'alive' ||
    member.status === 'suspect'
  const listed = peer.members.list().filter(isListed)
  const members = listed.map((member): PeerRow => {
    const absence = missing?.find(({ id }) => id === member.id)
    const one = reached.get(member.id)
    const role = roleOf(peer, member, outage)
    const mainBlockedSeconds = blockedSecondsOf(member)
    return {
      id: member.id,
      name: member.name,
      address: member.address,
      role: role === 'waiting' ? 'learner' : role,
      status: member.status === 'alive' ? (absence?.status ?? 'alive') : member.status,
      ...(mainBlockedSeconds !== undefined && { mainBlockedSeconds }),
      roundTripMs: peer.members.roundTripMs(member.id),
      position: one && { revision: one.revision, log: one.log, note: one.note },
      metadata: Object.keys(member.metadata).length === 0 ? '' : JSON.stringify(member.metadata),
      ...(isCommand(member) && { isCommand: true }),
      actions: peerActionsFor(member, options).map(({ label }) => label),
    }
  })
  // A voter counts towards the quorum even after gossip has forgotten it.
  const forgotten = (voters ?? [])
    .filter(({ id }) => peer.members.get(id) === undefined)
    .map(({ id, name }): PeerRow => {
      const address = missing?.find((voter) => voter.id === id)?.address ?? ''
      const role = id === peer.leader?.id ? 'leader' : 'voter'
      const unknown = { roundTripMs: undefined, metadata: '', actions: [] }
      return { id, name, address, role, status: 'unreachable', ...unknown }
    })
  return [...members, ...forgotten].sort((a, b) => collator.compare(a.name, b.name))
}

export function peerActionsFor(member: Member, options: DashboardOptions): PeerAction[] {
  return (options.peerActions ?? []).filter((action) => action.isOffered?.(member) ?? true)
}

/** Peers may word one risk differently, for example with the names of their own directories. */
export function riskRows(risks: ClusterRisks): RiskRow[] {
  const groups = [...Map.groupBy(risks.read(), ({ name }) => name)].slice(0, maxRisks)
  return groups.map(([name, same]) => ({
    name,
    peers: same.flatMap(({ peers }) => peers.map((one) => one.name)).join(', '),
    warning: same
      .slice(0, maxWordings)
      .map(({ warning }) => warning)
      .join('; '),
    remedy: same[0]?.remedy ?? '',
  }))
}
