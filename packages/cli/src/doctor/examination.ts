/** Everything that the checks look at: one round of reports, and what the command's own peer knows. */
import { decodeTags, type PeerReport, type Report, type Tags } from '@quorate/cluster'
import { isCommand, type Outage } from '@quorate/inspect'
import { assert, type Timing } from '@quorate/kernel'
import type { Peer } from '@quorate/peer'
import { clustersOf, type FolderUsage, internalsOf, type SeenCluster } from '@quorate/peer/internal'
import { restoreMarker, restoreOwner } from '../backup/markers.ts'

/** A live member other than the command's own peer. */
export type Examined = PeerReport & {
  readonly tags: Tags
  readonly isCommand: boolean
  /** Whether gossip suspects that it has died. */
  readonly isSuspect: boolean
  /** Its report in the round before. */
  readonly earlier: Report | undefined
}
export type Answered = Extract<Examined, { report: Report }>

export interface Examination {
  /** By name. */
  readonly peers: readonly Examined[]
  /** Those of `peers` that sent a report. */
  readonly answered: readonly Answered[]
  /** The most current report: the leader's, or else that of the longest log. */
  readonly latest: Report | undefined
  readonly hasLeader: boolean
  readonly clusters: readonly SeenCluster[]
  readonly timing: Timing
  /** Undefined unless the command has a current copy of the keys. */
  readonly restore: 'none' | 'running' | 'interrupted' | undefined
  /** What fills a nearly full store, if the command has a copy of the keys. */
  readonly largestFolders?: readonly FolderUsage[]
  /** The cause and the remedy, if the reports show no quorum. */
  readonly outage?: Outage | undefined
}

/** Ends a round that a frozen peer holds up. Distant peers get more time. */
const minTimeoutMs = 2_000
const maxTimeoutMs = 10_000

export async function examine(
  peer: Peer,
  before: Examination | undefined,
  hashIndex: number | undefined,
  signal: AbortSignal,
): Promise<Examination> {
  const { timing } = peer.inspect().settings
  const neededMs = Math.ceil(5 * timing.probeTimeoutMs)
  const timeoutMs = Math.min(maxTimeoutMs, Math.max(minTimeoutMs, neededMs))
  const ask = internalsOf(peer)?.observer.reports
  assert(ask !== undefined, "the command's peer has internals")
  const all = await ask({ timeoutMs, probesLinks: true, hashIndex }, signal)
  const members = peer.members
    .list()
    .filter(({ id, status }) => id !== peer.id && (status === 'alive' || status === 'suspect'))
  const peers = all
    .flatMap((one) => {
      const member = members.find(({ id }) => id === one.peer.id)
      if (member === undefined) return []
      const earlier = before?.peers.find(({ peer }) => peer.id === member.id)?.report
      const [tags, isSuspect] = [decodeTags(member.tags), member.status === 'suspect']
      return [{ ...one, tags, isCommand: isCommand(member), isSuspect, earlier }]
    })
    .sort((a, b) => a.peer.name.localeCompare(b.peer.name))
  const answered = peers.filter((one) => one.report !== undefined)
  // The command's own log stands in for peers that do not answer.
  const own = all.find((one) => one.peer.id === peer.id)?.report
  const reports = [...answered.map(({ report }) => report), ...(own === undefined ? [] : [own])]
  const [latest] = reports.filter(({ voters }) => voters.length > 0).sort(mostCurrentFirst)
  return {
    peers,
    answered,
    latest,
    hasLeader: peer.leader !== undefined || latest?.role === 'leader',
    clusters: clustersOf(members),
    timing,
    restore: restoreOf(peer),
  }
}

function mostCurrentFirst(a: Report, b: Report): number {
  const leads = ({ role }: Report) => Number(role === 'leader')
  return (
    leads(b) - leads(a) ||
    b.epoch - a.epoch ||
    b.last.term - a.last.term ||
    b.last.index - a.last.index
  )
}

function restoreOf({ state }: Peer): Examination['restore'] {
  if (!state.session.isHeld) return undefined
  if (state.local.get(restoreMarker) === undefined) return 'none'
  return state.local.get(restoreOwner) === undefined ? 'interrupted' : 'running'
}
