/**
 * Asks the voters for their reports again and again, so that a command can do without the log and
 * the store. The leader's report counts once it is as current as a linearizable read (Raft §6.4):
 *
 * - A majority of the voters has answered in the leader's term, so no later leader had been elected
 *   when the watch began.
 * - The leader has applied the log that it had at its first answer, which contains every write that
 *   was acknowledged before the watch began.
 */
import { decodeTags, type Report } from '@quorate/cluster'
import type { NamedPeer, Roles } from '@quorate/inspect'
import { type Leader, type Peer, realTime } from '@quorate/peer'
import { internalsOf } from '@quorate/peer/internal'

/** What a leader with a quorum says about its cluster. */
export interface Overview extends Roles {
  readonly leader: Leader
  readonly quorum: { readonly voters: readonly NamedPeer[]; readonly missing: readonly NamedPeer[] }
  readonly report: Report
}

/** A member's latest report, and where its log ended when it first answered in that role and term. */
export interface Answer {
  readonly report: Report
  readonly firstIndex: number
}

const lookEveryMs = 10

/** Above a peer's least time between two answers, and well below the observer's election timeout. */
const askAgainMs = 55

/** The peer repeats an unanswered request by itself for this long. */
const requestMs = 10_000

export class LeaderWatch {
  readonly #peer: Peer
  readonly #answers = new Map<string, Answer>()
  /** When each member is asked next; never while a request is pending. */
  readonly #dueAt = new Map<string, number>()
  #timer: ReturnType<typeof realTime.setTimeout> | undefined

  constructor(peer: Peer) {
    this.#peer = peer
    this.#askDue()
  }

  /** Undefined until a leader is confirmed. */
  get overview(): Overview | undefined {
    const { leader, members } = this.#peer
    const report = leader && confirmedReport(leader.id, this.#answers)
    if (leader === undefined || report?.term !== leader.term) return undefined
    const named = ({ id, name }: Report['voters'][number]) => ({
      id,
      name: members.get(id)?.name ?? name ?? id.slice(-6),
    })
    const missing = report.voters.filter(({ isMissing }) => isMissing)
    const quorum = { voters: report.voters.map(named), missing: missing.map(named) }
    return { leader, quorum, report }
  }

  /** Whether the latest report of any voter names a leader. */
  get isLeaderReported(): boolean {
    return [...this.#answers.values()].some(({ report }) => report.leader !== undefined)
  }

  stop(): void {
    realTime.clearTimeout(this.#timer)
  }

  #askDue(): void {
    const now = performance.now()
    for (const id of this.#voters()) {
      // A request fails only because the peer has stopped, which ends the command too.
      if (now >= (this.#dueAt.get(id) ?? now)) this.#ask(id).catch(() => {})
    }
    this.#timer = realTime.setTimeout(() => this.#askDue(), lookEveryMs)
  }

  /** The voters of the cluster that the peer has chosen, by gossip and by the reports so far. */
  #voters(): Set<string> {
    const tagged = this.#peer.members.list().map(({ id, tags }) => ({ id, ...decodeTags(tags) }))
    const own = tagged.find(({ id }) => id === this.#peer.id)?.clusterId
    const gossiped = tagged.filter(({ isVoter, clusterId }) => isVoter && clusterId === own)
    for (const [id, { report }] of this.#answers) {
      if (report.clusterId !== own) this.#answers.delete(id)
    }
    const reported = [...this.#answers.values()].flatMap(({ report }) => report.voters)
    return new Set([...gossiped, ...reported].map(({ id }) => id))
  }

  async #ask(id: string): Promise<void> {
    this.#dueAt.set(id, Number.POSITIVE_INFINITY)
    const outcome = await internalsOf(this.#peer)?.observer.reportOf(id, requestMs)
    this.#dueAt.set(id, performance.now() + askAgainMs)
    if (outcome?.report === undefined) this.#answers.delete(id)
    else this.#answers.set(id, nextAnswer(this.#answers.get(id), outcome.report))
  }
}

export function nextAnswer(previous: Answer | undefined, report: Report): Answer {
  const isSame = previous?.report.term === report.term && previous.report.role === report.role
  return { report, firstIndex: isSame ? previous.firstIndex : report.last.index }
}

/** The leader's latest report, if it is current and shows that the cluster can write. */
export function confirmedReport(
  leader: string,
  answers: ReadonlyMap<string, Answer>,
): Report | undefined {
  const answer = answers.get(leader)
  if (answer === undefined) return undefined
  const { report, firstIndex } = answer
  // An elected leader has no session while it lacks a permit, or has stopped for another cluster.
  if (report.role !== 'leader' || report.hasSession !== true) return undefined
  const agreeing = report.voters.filter(({ id, isMissing }) => {
    const theirs = answers.get(id)?.report
    return !isMissing && theirs?.term === report.term && theirs.clusterId === report.clusterId
  })
  const hasMajority = 2 * agreeing.length > report.voters.length
  return hasMajority && report.appliedIndex >= firstIndex ? report : undefined
}
