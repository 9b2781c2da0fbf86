/**
 * Decides from the answers to one search where a peer with `host: 'lan'` should listen.
 *
 * A voter never leaves a group of voters for a smaller one, so moves that happen one at a time come
 * to an end. Two groups of one size could swap their networks for ever. So the group with the lowest
 * id moves only patiently, which is after the other has had time to come and has not.
 */
import type { PeerId } from '@quorate/kernel'
import type { ReplicaStatus } from '../wire/replica-status.ts'

export interface Searcher {
  readonly id: PeerId
  /** The cluster of its log, and the voters there; undefined at a new device. */
  readonly own: { readonly cluster: string; readonly voters: readonly PeerId[] } | undefined
  readonly isLeader: boolean
  /** Whether its cluster may be a mistaken first start, which yields when it meets another. */
  readonly mayYield: boolean
}

export interface Answer extends Pick<ReplicaStatus, 'id' | 'cluster' | 'origin' | 'hasLeader'> {
  readonly mayYield: boolean
}

export interface Network {
  readonly host: string
  readonly isCurrent: boolean
  /** At most one from each other peer. */
  readonly answers: readonly Answer[]
}

export interface Move {
  readonly host: string
  /** Whether several searches in a row must give this result first. */
  readonly isPatient: boolean
}

/** The score of a network with a leader, which outweighs any number of voters. */
const led = Number.MAX_VALUE

/** `networks` has the best interface first. Returns undefined if the peer should stay. */
export function nextNetwork(searcher: Searcher, networks: readonly Network[]): Move | undefined {
  const { id, own, isLeader } = searcher
  const scored = networks.map((network) => ({ ...network, ...scoreOf(searcher, network) }))
  const here = scored.find(({ isCurrent }) => isCurrent)
  const top = Math.max(...scored.map(({ score }) => score))
  const best = scored.filter(({ score }) => score === top)
  const [first] = best
  if (first === undefined) return undefined
  if (here === undefined) return { host: first.host, isPatient: false }
  // A lone leader has a session to lose, and its members come to it if they can.
  if (isLeader) return here.score === top ? undefined : { host: first.host, isPatient: top < led }
  // One search may lose its answers, and a peer that has found this one may be on its way.
  if (top === 0) return first === here ? undefined : { host: first.host, isPatient: true }
  if (here.score === top) return undefined
  const isTie = own?.voters.includes(id) === true && top === here.score + 1
  if (!isTie) return { host: first.host, isPatient: false }
  const [lowest = id] = [id, ...here.voters, ...best.flatMap(({ voters }) => voters)].sort()
  const winner = best.find(({ voters }) => voters.includes(lowest))
  return { host: (winner ?? first).host, isPatient: winner === undefined }
}

/** A follower's answer shows that its leader is in reach. */
function scoreOf(
  { own, isLeader, mayYield }: Searcher,
  { answers }: Network,
): { readonly score: number; readonly voters: readonly PeerId[] } {
  const members = answers.filter(({ cluster, origin }) =>
    own === undefined ? cluster !== undefined : [cluster?.id, origin?.id].includes(own.cluster),
  )
  const voters = members.map(({ id }) => id).filter((id) => own?.voters.includes(id))
  const leads = (answer: Answer) => answer.hasLeader && !answer.mayYield
  if (isLeader) {
    if (mayYield && answers.some(leads)) return { score: led, voters }
    const hasNewDevice = answers.some(({ cluster }) => cluster === undefined)
    return { score: Number(hasNewDevice || members.length > 0), voters }
  }
  if (members.some(leads)) return { score: led, voters }
  return { score: own === undefined ? Math.min(members.length, 1) : voters.length, voters }
}
