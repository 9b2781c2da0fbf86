/** Warns if the loss of one zone would end the quorum. That may be intended, so it is no problem. */
import { criticalZones } from '@quorate/inspect'
import { majority } from '@quorate/kernel'
import type { Warning } from '../stuck-queues.ts'
import { counted } from '../terminal/text.ts'
import { eligiblePeers, hasQuorum, missingVoters } from './checks/voters.ts'
import type { Examination, Examined } from './examination.ts'
import { namesOf } from './findings.ts'

export function zoneWarnings(examination: Examination): Warning[] {
  const { latest, peers } = examination
  if (latest === undefined || !hasQuorum(examination)) return []
  const { length } = latest.voters
  const missing = missingVoters(examination)
  const isIn = (some: readonly { id: string }[], { peer }: Examined) =>
    some.some(({ id }) => id === peer.id)
  const voters = peers.filter((one) => isIn(latest.voters, one) && !isIn(missing, one))
  const zones = criticalZones(voters.map(zoneOf), length)
  if (zones.length === 0) return []
  const described = zones.map((zone) => {
    const name = peers.find((one) => zoneOf(one) === zone && one.report)?.report?.zone
    const own = voters.filter((one) => zoneOf(one) === zone).map(({ peer }) => peer)
    return `${name === undefined ? 'a zone' : `zone ${name}`} (${own.length} of ${counted(length, 'voter')}: ${namesOf(own)})`
  })
  const warning = `the loss of ${described.join(' or of ')} would end the quorum`
  const crowded = voters.filter((one) => zoneOf(one) === zones[0])
  if (crowded.length <= length - majority(length)) {
    return [{ warning, remedy: `restore the missing voters (${namesOf(missing)})` }]
  }
  // A learner without a zone gets no vote for the sake of zones.
  const replicas = eligiblePeers(examination, latest).filter(
    (one) => zoneOf(one) !== undefined || voters.includes(one),
  )
  return [{ warning, remedy: remedyFor(crowded, replicas, length) }]
}

function remedyFor(
  crowded: readonly Examined[],
  replicas: readonly Examined[],
  voters: number,
): string {
  const lowest = Math.min(...crowded.map(({ tags }) => tags.priority))
  const preferred = replicas.filter(({ tags }) => tags.isVoter || tags.priority >= lowest)
  if (canSpread(preferred, voters)) {
    return 'wait for the leader to move a vote, which takes longer if a zone has failed repeatedly; if none moves, check that the learners keep up and that all peers run one release'
  }
  if (canSpread(replicas, voters)) {
    return 'give the replicas of all zones the same priority, because priority outranks zones'
  }
  for (let fewer = Math.max(3, voters - 1 - (voters % 2)); fewer >= 3; fewer -= 2) {
    if (!canSpread(replicas, fewer)) continue
    return `run quorate voters ${fewer}, and set voters: ${fewer} in the options; or start more replicas in the other zones`
  }
  return 'run replicas in at least three zones, and set the option zone on each; if fewer zones are intended, pass --skip zones'
}

/** Whether these replicas can supply so many voters that every zone's loss leaves a majority. */
function canSpread(replicas: readonly Examined[], voters: number): boolean {
  const zones = Map.groupBy(replicas, (one) => zoneOf(one) ?? one.peer.id)
  const shares = [...zones.values()].map(({ length }) =>
    Math.min(length, voters - majority(voters)),
  )
  return shares.reduce((sum, share) => sum + share, 0) >= voters
}

function zoneOf({ tags }: Examined): number | undefined {
  return tags.zone
}
