/**
 * Checks that the peers hold the same keys. It compares them at one log index, because peers whose
 * histories have split may never have the same revision.
 */
import type { Answered, Examination } from '../examination.ts'
import { type Finding, type Gap, namesOf, unreported } from '../findings.ts'

const remedy =
  'a disk was probably restored or cloned, and locks may be held twice; choose the side to keep, and follow "Peers hold different keys" in docs/how-to/recover.md'

export function checkKeys(examination: Examination): Finding[] {
  const { peers, answered, latest, hasLeader } = examination
  const holders = answered.filter(({ isCommand }) => !isCommand)
  const verdictOf = (one: Answered) => {
    if (one.report.appliedIndex === 0) return 'empty'
    if (one.report.clusterId !== latest?.clusterId) return 'foreign'
    if (isAheadOfLeader(one, examination)) return 'ahead'
    if (one.keys?.isScanning) return 'busy'
    return one.keys?.hash === undefined ? 'behind' : 'hashed'
  }
  const {
    hashed = [],
    ahead = [],
    empty,
    foreign,
    busy,
    behind,
  } = Object.groupBy(holders, verdictOf)
  return [
    ...differences(hashed),
    ...ahead.map(({ peer }) => ({
      peers: [peer],
      problem: `${peer.name} has applied log entries that the leader lacks`,
      remedy,
    })),
    ...unreported(peers.filter(({ isCommand }) => !isCommand)),
    ...gap(empty, 'no copy of the keys yet', false),
    ...gap(foreign, 'the keys are those of another cluster', false),
    ...gap(busy, 'still hashing the keys; run this again at once', true),
    ...gap(behind, 'not at the log index where the keys were compared', hasLeader),
  ]
}

/**
 * The log index for the next round: the first that all peers can hash. It then stays, so that a slow
 * peer reaches it. A peer that is ahead of the leader must not keep the others from being compared.
 */
export function nextHashIndex({ answered, latest }: Examination, index: number): number {
  const ours = answered.filter(
    (one) => !one.isCommand && one.report.clusterId === latest?.clusterId,
  )
  const first = Math.max(index, ...ours.map(({ keys }) => keys?.firstIndex ?? 0))
  return Math.min(first, latest?.appliedIndex || first)
}

/** A leader has all entries that were committed up to its term, so it has those of an earlier report. */
function isAheadOfLeader({ earlier }: Answered, { latest }: Examination): boolean {
  if (latest?.role !== 'leader' || earlier === undefined) return false
  const isComparable = earlier.clusterId === latest.clusterId && earlier.term <= latest.term
  return isComparable && earlier.appliedIndex > latest.last.index
}

function differences(hashed: readonly Answered[]): Finding[] {
  const sides = [...Map.groupBy(hashed, ({ keys }) => keys?.hash).values()]
    .map((side) => side.map(({ peer }) => peer))
    .sort((a, b) => b.length - a.length)
  if (sides.length < 2) return []
  const isTie = sides[0]?.length === sides[1]?.length
  const problem = `the keys of ${sides.map(namesOf).join(' differ from those of ')} at log index ${hashed[0]?.keys?.index}`
  return [{ peers: sides.slice(isTie ? 0 : 1).flat(), problem, remedy }]
}

function gap(some: readonly Answered[] | undefined, text: string, isPending: boolean): Gap[] {
  const peers = some?.map(({ peer }) => peer)
  return peers === undefined ? [] : [{ peers, reason: `${namesOf(peers)}: ${text}`, isPending }]
}
