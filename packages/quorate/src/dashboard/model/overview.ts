/** The view of the cluster's status and peers. */
import { decodeTags } from '@quorate/cluster'
import type { Peer } from '../../peer.ts'
import { realTime } from '../../real-time.ts'
import type { Member } from '../../state/copies.ts'
import type { Quorum } from '../../status/quorum.ts'
import type { DashboardOptions, PeerAction } from '../options.ts'
import type { Overview, PeerRow } from '../protocol.ts'

const collator = new Intl.Collator('en', { numeric: true })

export function overviewOf(
  peer: Peer,
  options: DashboardOptions,
): Omit<Overview, 'events' | 'samples'> {
  const { cluster, term, leader, store, log } = peer.inspect()
  const { quorum } = peer
  const voters = new Set(quorum.voters.map(({ id }) => id))
  const roleOf = (id: string) =>
    id === leader?.id ? 'leader' : voters.has(id) ? 'voter' : 'learner'
  const members = peer.members.list().map(
    (member): PeerRow => ({
      id: member.id,
      name: member.name,
      address: member.address,
      role: decodeTags(member.tags).isObserver ? 'observer' : roleOf(member.id),
      status: statusOf(member, quorum),
      roundTripMs: peer.members.roundTripMs(member.id),
      metadata: Object.keys(member.metadata).length === 0 ? '' : JSON.stringify(member.metadata),
      actions: peerActionsFor(member, options).map(({ label }) => label),
    }),
  )
  // A voter counts towards the quorum even after gossip has forgotten it.
  const forgotten = quorum.voters
    .filter(({ id }) => peer.members.get(id) === undefined)
    .map(({ id, name }): PeerRow => {
      const unknown = { address: '', roundTripMs: undefined, metadata: '', actions: [] }
      return { id, name, role: roleOf(id), status: 'unreachable', ...unknown }
    })
  return {
    cluster: cluster.name,
    self: peer.id,
    now: realTime.dateNow(),
    term,
    leader: leader?.id,
    quorum: {
      isAvailable: quorum.isAvailable,
      voters: voters.size,
      up: voters.size - quorum.missing.length,
    },
    store: { keys: store.keys, bytes: store.bytes, revision: log.revision },
    peers: [...members, ...forgotten].sort((a, b) => collator.compare(a.name, b.name)),
    canAct: options.token !== undefined,
    actions: (options.actions ?? []).map(({ label }) => label),
  }
}

export function peerActionsFor(member: Member, options: DashboardOptions): PeerAction[] {
  return (options.peerActions ?? []).filter((action) => action.isOffered?.(member) ?? true)
}

function statusOf({ id, status }: Member, { missing }: Quorum): PeerRow['status'] {
  const voter = missing.find((one) => one.id === id)
  if (status !== 'alive' || voter === undefined) return status
  return voter.isFull ? 'disk full' : 'unreachable'
}
