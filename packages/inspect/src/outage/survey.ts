/** Combines gossip and the peers' reports into the facts from which an outage is explained. */
import { findsStalled, type Report, type Tags } from '@quorate/cluster'
import { followerRole } from '../cluster/roles.ts'
import type { MissingVoter, NamedPeer, ReachablePeer, Refusal } from './outage.ts'
import { refusalsOf } from './refusals.ts'

/** What a peer says about itself. */
export type Answer = Pick<
  Report,
  | 'term'
  | 'leader'
  | 'revision'
  | 'appliedIndex'
  | 'last'
  | 'store'
  | 'voters'
  | 'hasDisks'
  | 'waitReason'
  | 'isHeldBack'
  | 'hasSession'
  | 'refusals'
>

type Described = NamedPeer & { readonly address: string | undefined }

export interface Seen extends NamedPeer {
  readonly address: string
  readonly status: 'alive' | 'suspect' | 'dead' | 'left'
  readonly tags: Tags
  readonly answer: Answer | undefined
}

export interface Survey {
  readonly self: Seen
  /** The running members of every cluster of this name, without observers. The newest log is first. */
  readonly running: readonly Seen[]
  /** Those of them that belong to the cluster in question. */
  readonly replicas: readonly Seen[]
  /** Those of them that a forced recovery can use. */
  readonly candidates: readonly Seen[]
  readonly clusterId: string | undefined
  readonly voters: readonly NamedPeer[] | undefined
  /** Without `voters`, only those that gossip still knows. */
  readonly missing: readonly MissingVoter[]
  /** The leader that this peer or a running one has heard from. */
  readonly leader: NamedPeer | undefined
  readonly hasDisks: boolean
  readonly isAuto: boolean
  readonly refusals: readonly Refusal[]
}

/** `members` includes `self`, the peer that looks. */
export function survey(self: Seen, members: readonly Seen[]): Survey {
  const running = members.filter((one) => isRunning(one) && !one.tags.isObserver).sort(newestFirst)
  const clusterId =
    self.tags.clusterId ?? running.find(({ tags }) => tags.clusterId)?.tags.clusterId
  const isOurs = ({ tags }: Seen) => clusterId !== undefined && tags.clusterId === clusterId
  const ours = members.filter(isOurs).sort(newestFirst)
  const replicas = running.filter(isOurs)
  const known = ours.find(hasLog)?.answer
  const gossiped = ours.filter(({ tags }) => tags.isVoter)
  const voters = known?.voters.map((voter) => described(voter.id, members))
  const hasDisks =
    known?.hasDisks ??
    (gossiped.length > 0 ? gossiped : replicas).some(({ tags }) => tags.isDurable)
  const leader = ours.find(({ answer }) => answer?.leader !== undefined)?.answer?.leader
  return {
    self,
    running,
    replicas,
    candidates: replicas.filter(
      (one) => (one.answer === undefined || hasLog(one)) && (one.tags.isDurable || !hasDisks),
    ),
    clusterId,
    voters: voters?.map(named),
    missing: (voters ?? gossiped)
      .flatMap((voter) => absenceOf(voter, members) ?? [])
      .sort((a, b) => a.name.localeCompare(b.name)),
    leader: leader === undefined ? undefined : named(described(leader, members)),
    hasDisks,
    isAuto: (replicas.length > 0 ? replicas : ours).some(({ tags }) => tags.isAuto),
    refusals: refusalsOf(
      replicas.flatMap((peer) => (peer.answer ? [{ peer, report: peer.answer }] : [])),
    ),
  }
}

/** Undefined if a candidate that did not answer may have a newer log. */
export function newestOf({ candidates }: Survey): Seen | undefined {
  return candidates.length === 1 || candidates.every(hasLog) ? candidates[0] : undefined
}

/** Whether gossip is all that this peer has. Behind NAT or a firewall, a healthy cluster looks the same. */
export function isUnanswered({ self, running }: Survey): boolean {
  const asked = running.filter((one) => one.id !== self.id || hasLog(one))
  return asked.every(({ answer }) => answer === undefined)
}

export function rowOf(member: Seen, facts: Survey): ReachablePeer {
  const { answer } = member
  const row = { ...named(member), role: roleOf(member, facts) }
  if (answer !== undefined && hasLog(member)) {
    const { revision, appliedIndex, last, store } = answer
    // After a restart, a peer applies its log only once a leader says how much of it is committed.
    if (revision === 0 && appliedIndex < last.index)
      return { ...row, revision: null, log: last, store: null, note: 'restarted' }
    return { ...row, revision, log: last, store, note: null }
  }
  const note = answer ? 'no data' : 'no answer'
  return { ...row, revision: null, log: null, store: null, note }
}

export function named({ id, name }: NamedPeer): NamedPeer {
  return { id, name }
}

function roleOf({ id, tags, answer }: Seen, facts: Survey): ReachablePeer['role'] {
  if (tags.clusterId === undefined) return 'waiting'
  if (answer?.leader === id || facts.leader?.id === id) return 'leader'
  const voters = tags.clusterId === facts.clusterId ? facts.voters : undefined
  return followerRole(id, tags, voters)
}

function isRunning({ status, answer }: Seen): boolean {
  return status === 'alive' || answer !== undefined
}

function hasLog({ answer }: Seen): boolean {
  return answer !== undefined && answer.last.index > 0
}

/** Orders logs as an election does (Raft §5.4.1). On a tie, a voter comes first. */
function newestFirst(a: Seen, b: Seen): number {
  const [first, second] = [a.answer?.last, b.answer?.last]
  return (
    (second?.term ?? -1) - (first?.term ?? -1) ||
    (second?.index ?? -1) - (first?.index ?? -1) ||
    Number(b.tags.isVoter) - Number(a.tags.isVoter) ||
    a.name.localeCompare(b.name)
  )
}

/** Gossip does not tell a new member about the dead, but the survivors remember their voters. */
function described(id: string, members: readonly Seen[]): Described {
  const remembered = members.flatMap(({ answer }) => answer?.voters ?? [])
  const found = [...members, ...remembered].find((one) => one.id === id && one.address)
  return { id, name: found?.name ?? id.slice(-6), address: found?.address }
}

function absenceOf(voter: Described, members: readonly Seen[]): MissingVoter | undefined {
  const member = members.find(({ id }) => id === voter.id)
  const base = { ...named(voter), address: voter.address ?? null }
  if (member !== undefined && isRunning(member)) {
    if (member.tags.isFull) return { ...base, status: 'disk full' }
    const isStalled = members.some((one) => isRunning(one) && findsStalled(one.tags, voter.id))
    return isStalled ? { ...base, status: 'stalled' } : undefined
  }
  const status = member === undefined || member.status === 'alive' ? 'unreachable' : member.status
  return { ...base, status }
}
