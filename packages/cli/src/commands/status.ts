/** `status` and `members`. Both also report on a cluster that has no quorum. */

import {
  lookAtOutage,
  type MissingVoter,
  type NamedPeer,
  named,
  type Outage,
  type Refusal,
  refusalsOf,
  type StoreSize,
  storeSizeOf,
} from '@quorate/inspect'
import type { Inspection, Leader, Peer } from '@quorate/peer'
import type { Command } from 'commander'
import { restoreMarker } from '../backup/markers.ts'
import { noQuorumFailure } from '../connection/join.ts'
import type { Overview } from '../connection/leader-watch.ts'
import { adviceLines, positionCells, positionHeadings } from '../connection/outage-text.ts'
import { isSynced } from '../connection/read.ts'
import { isPresent, membersOf } from '../connection/roles.ts'
import { type ZonedPeer, zoneRows, zonesOf } from '../connection/zones.ts'
import type { CommandContext } from '../context.ts'
import { namesOf } from '../doctor/findings.ts'
import { examples } from '../help.ts'
import { type Row, table } from '../terminal/table.ts'
import { counted, shownBytes } from '../terminal/text.ts'

export function addStatusCommands(program: Command, context: CommandContext): void {
  program
    .command('status')
    .description('show the leader, the quorum and the store; exits with 3 without a quorum')
    .addHelpText(
      'after',
      examples('quorate status -c orders', 'quorate status --json | jq .leader'),
    )
    .action(() => status(context))
  program
    .command('members')
    .description('list the peers with their roles')
    .option('-a, --all', 'include peers that have left')
    .addHelpText('after', examples('quorate members', "quorate members --json | jq '.[].address'"))
    .action(({ all }: { all?: boolean }) => members(context, all === true))
}

async function status(context: CommandContext): Promise<void> {
  const { peer, overview } = await context.findWithoutKeys()
  if (overview !== undefined) {
    const zones = await zonesOf(peer, membersOf(peer, undefined, overview))
    const now = { ...reportedStatus(peer, overview), ...zones }
    return await context.output.result(now, () => [...refusalLines(now), ...table(factsOf(now))])
  }
  const isCurrent = await isSynced(context, peer)
  const isServing = isCurrent && peer.state.session.isHeld && peer.quorum.isAvailable
  const outage = isServing ? undefined : await lookAtOutage(peer, context.signal)
  const own = outage === undefined ? statusOf(peer) : statusIn(outage, peer, isCurrent)
  const now = { ...own, ...(await zonesOf(peer, membersOf(peer, outage))) }
  await context.output.result(now, () => [
    ...refusalLines(now),
    ...table(factsOf(now)),
    ...(outage === undefined ? [] : outageLines(outage)),
  ])
  if (outage !== undefined) throw noQuorumFailure(peer, outage)
}

/** The result of `status --json`, in which null means unknown. */
interface Status {
  readonly cluster: { name: string; id: string | undefined; epoch: number | null }
  readonly leader: Leader | null
  readonly quorum: {
    readonly isAvailable: boolean
    /** If false, the two lists have only the voters that gossip knows. */
    readonly areVotersKnown: boolean
    readonly voters: readonly NamedPeer[]
    readonly missing: readonly NamedPeer[]
  }
  readonly votersWanted: number | null
  readonly members: number
  /** Never stale, nor is `store`. */
  readonly revision: number | null
  readonly store: StoreSize | null
  readonly isRestoring: boolean
  readonly outage: Outage | null
  /** Absent unless a peer is known to be refused. */
  readonly refusals?: readonly Refusal[]
  /** Absent unless a member has lifelines. */
  readonly lifelines: NonNullable<Inspection['lifelines']>['members'] | undefined
  /** The running peers, without commands. Absent unless one has a zone. */
  readonly zones?: readonly ZonedPeer[]
}

function reportedStatus(peer: Peer, { leader, quorum, report }: Overview): Status {
  const refusals = refusalsOf([{ peer: leader, report }])
  return {
    cluster: { name: peer.inspect().cluster.name, id: report.clusterId, epoch: report.epoch },
    leader,
    quorum: { isAvailable: true, areVotersKnown: true, ...quorum },
    votersWanted: report.targetVoters ?? null,
    members: membersOf(peer).filter(isPresent).length,
    revision: report.revision,
    store: report.store,
    isRestoring: report.isRestoring === true,
    outage: null,
    ...(refusals.length > 0 && { refusals }),
    lifelines: peer.inspect().lifelines?.members,
  }
}

function statusOf(peer: Peer): Status {
  const { cluster, log, store, votersWanted, lifelines } = peer.inspect()
  const { isAvailable, voters, missing } = peer.quorum
  return {
    cluster,
    leader: peer.leader ?? null,
    quorum: {
      isAvailable,
      areVotersKnown: true,
      voters: voters.map(named),
      // An observer may not have opened its links to all voters yet.
      missing: missing
        .filter(
          ({ id, isFull, isStalled }) =>
            isFull || isStalled || peer.members.get(id)?.status !== 'alive',
        )
        .map(named),
    },
    votersWanted: votersWanted ?? null,
    members: membersOf(peer).filter(isPresent).length,
    revision: log.revision,
    store: storeSizeOf({ store }),
    isRestoring: peer.state.local.get(restoreMarker) !== undefined,
    outage: null,
    lifelines: lifelines?.members,
  }
}

function statusIn(outage: Outage, peer: Peer, isCurrent: boolean): Status {
  const own = statusOf(peer)
  const gossiped = membersOf(peer).filter(({ role }) => role === 'voter' || role === 'leader')
  return {
    ...own,
    cluster: { ...own.cluster, epoch: own.quorum.voters.length > 0 ? own.cluster.epoch : null },
    quorum: {
      isAvailable: false,
      areVotersKnown: outage.voters !== null,
      voters: (outage.voters ?? gossiped).map(named),
      missing: (outage.missing ?? gossiped.filter((one) => !isPresent(one))).map(named),
    },
    ...(!isCurrent && { revision: null, store: null }),
    outage,
    ...(outage.refusals && { refusals: outage.refusals }),
  }
}

function refusalLines({ refusals = [] }: Status): string[] {
  return refusals.flatMap(({ problem, remedy }) => [
    `Problem: ${problem}.`,
    `  Fix: ${remedy}.`,
    '',
  ])
}

function factsOf(now: Status): Row[] {
  const { cluster, leader, quorum, store, outage } = now
  const missing = outage?.missing?.map(missingText).join(', ') ?? names(quorum.missing)
  const atLeast = (text: string) => (text === '' ? 'unknown' : `unknown; at least ${text}`)
  const target = now.votersWanted ? ` (target ${now.votersWanted})` : ''
  const newest = outage?.reachable.find(({ store }) => store !== null)
  const stale = newest && ` (possibly stale, from ${newest.name})`
  const unknown = outage?.cause === 'unknown' ? 'unknown' : undefined
  return [
    ['Cluster', cluster.name],
    ['Id', cluster.id],
    ['Epoch', cluster.epoch ?? 'unknown'],
    ['Leader', leader === null ? (unknown ?? 'none') : `${leader.name} (term ${leader.term})`],
    [
      'Quorum',
      quorum.isAvailable
        ? 'available'
        : (unknown ?? (outage?.cause === 'cut-off' ? 'out of reach' : 'lost')),
    ],
    [
      'Voters',
      quorum.areVotersKnown ? names(quorum.voters) + target : atLeast(names(quorum.voters)),
    ],
    ...(!quorum.areVotersKnown
      ? [['Missing', atLeast(missing)]]
      : missing
        ? [['Missing', missing]]
        : []),
    ['Members', `${now.members} running`],
    ['Revision', now.revision ?? (newest ? `${newest.revision}${stale}` : 'unknown')],
    [
      'Store',
      store ? storeText(store) : newest?.store ? storeText(newest.store) + stale : 'unknown',
    ],
    ...(now.isRestoring ? [['Restore', 'unfinished; if none is running, run it again']] : []),
    ...zoneRows(now.zones ?? []),
    ...lifelineRows(now.lifelines ?? []),
  ]
}

function lifelineRows(members: NonNullable<Status['lifelines']>): Row[] {
  return [...Map.groupBy(members, ({ reason }) => reason)].map(([reason, some]) =>
    reason === undefined
      ? ['Lifelines', `free the locks of ${namesOf(some)} at once after a crash`]
      : ['No lifelines', `${namesOf(some)}: ${reason}`],
  )
}

function names(peers: readonly NamedPeer[]): string {
  return peers.map(({ name }) => name).join(', ')
}

function missingText({ name, status, address }: MissingVoter): string {
  return `${name} (${status}${address === null ? '' : `, ${address}`})`
}

function storeText({ keys, bytes, maxBytes }: StoreSize): string {
  return `${counted(keys, 'key')}, ${shownBytes(bytes)} of ${shownBytes(maxBytes)}`
}

function outageLines(outage: Outage): string[] {
  const rows = outage.reachable.map((one) => [one.name, one.role, ...positionCells(one)])
  const peers =
    rows.length > 0 ? ['', ...table([['REACHABLE', 'ROLE', ...positionHeadings], ...rows])] : []
  return [...peers, '', ...adviceLines(outage)]
}

async function members(context: CommandContext, showsAll: boolean): Promise<void> {
  const { peer, overview } = await context.findWithoutKeys()
  if (overview === undefined && !(peer.state.session.isHeld && peer.quorum.isAvailable)) {
    return await membersIn(await lookAtOutage(peer, context.signal), context, peer, showsAll)
  }
  const rows = membersOf(peer, undefined, overview).filter(
    ({ status }) => showsAll || status !== 'left',
  )
  await context.output.result(rows, () =>
    table([
      ['NAME', 'ROLE', 'STATUS', 'ADDRESS', 'ID'],
      ...rows.map(({ name, role, status, address, id }) => [name, role, status, address, id]),
    ]),
  )
}

/** Also lists the missing voters that have left, or that gossip has forgotten. */
async function membersIn(
  outage: Outage,
  { output }: CommandContext,
  peer: Peer,
  showsAll: boolean,
): Promise<void> {
  const missing = outage.missing ?? []
  const isMissing = (id: string) => missing.some((voter) => voter.id === id)
  const known = membersOf(peer, outage).filter(
    ({ id, status }) => showsAll || status !== 'left' || isMissing(id),
  )
  const forgotten = missing
    .filter(({ id }) => peer.members.get(id) === undefined)
    .map((voter) => ({ ...voter, address: voter.address ?? '', role: 'voter', metadata: {} }))
  const reached = new Map(outage.reachable.map((one) => [one.id, one]))
  const rows = [...known, ...forgotten].map((row) => {
    const { revision = null, log = null } = reached.get(row.id) ?? {}
    return { ...row, isMissing: isMissing(row.id), revision, log }
  })
  await output.result(rows, () =>
    table([
      ['NAME', 'ROLE', 'STATUS', 'ADDRESS', 'ID', ...positionHeadings],
      ...rows.map(({ name, role, status, address, id }) => {
        const one = reached.get(id)
        const position = one ? positionCells(one) : [undefined, undefined]
        return [name, role, status, address || undefined, id, ...position]
      }),
    ]),
  )
  output.note('quorate: warning: this command reaches no quorum')
  for (const line of adviceLines(outage)) output.note(line)
}
