/**
 * Checks a world that has settled. It uses only what the applications saw and what the test did.
 *
 * - Silent: each replica that ran when an event was emitted, and keeps running, has it or called `onLoss`.
 * - Needless: an event is missed, and `onLoss` is called, only for a reason that the guide names.
 * - Order: each sender's events arrive in order, and once.
 */

/** After an absence or a start, gossip has this long to tell all members. */
const gossipMs = 3_000
/** Until then, the others have not noticed a crash. */
const detectionMs = 10_000
const catchUpMs = 55_000

export function violationsOf({ processes, events }) {
  const replicas = processes.filter(({ kind }) => kind === 'replica')
  const found = []
  for (const replica of replicas.filter(({ isStopping }) => !isStopping)) {
    const { name, got, losses, startedAt } = replica
    const isOwn = ({ sender }) => sender === replica
    const missed = events.filter((e) => e.at >= startedAt && !isOwn(e) && !got.includes(e.number))
    for (const event of missed) {
      const isReported = losses.some(({ at }) => at >= event.at)
      if (!isReported && event.at > startedAt && !maySilentlyMiss(replica, event, replicas))
        found.push(`silent: ${name} missed ${event.number}`)
      if (!mayMiss(replica, event, replicas)) found.push(`needless: ${name} missed ${event.number}`)
    }
    for (const { from, at } of losses) {
      const party = processes.find(({ peer }) => peer.id === from)
      // The age of an event is known only to within the time that a sender's first word takes.
      const wasApart = [replica, party].some(
        (one) => one && isAway(one, startedAt, startedAt + detectionMs),
      )
      const isNear = (e) =>
        e.sender === party && e.at <= startedAt && (wasApart || e.at > startedAt - 250)
      const isTrue = missed.some(({ sender }) => sender === party) || events.some(isNear)
      if (!isTrue && !mayAssumeWorst(replica, party, at, processes))
        found.push(`needless: ${name} called onLoss for ${party?.name}`)
    }
    const isLate = (n, i) =>
      got.slice(0, i).some((m) => m >= n && events[m].sender === events[n].sender)
    if (got.some(isLate)) found.push(`order: ${name} got ${got}`)
  }
  return found
}

const isAway = ({ absences }, from, to) =>
  absences.some((one) => one.from <= to && one.to + gossipMs >= from)

const awayMs = ({ absences }, from, to) =>
  absences.reduce((sum, one) => sum + (one.from <= to && one.to >= from ? one.to - one.from : 0), 0)

/** The rule's exceptions. */
function maySilentlyMiss(replica, { sender, number, at }, replicas) {
  if (sender.isKilled || sender.warnings.some((text) => /finds no replica/.test(text))) return true
  // All that knew of the event have ended, and this replica did not know that they ran.
  const isJoiner = (one) => one.startedAt >= at && one.startedAt + one.lateMs < sender.endedAt
  const knew = replicas.filter((one) => one === sender || one.got.includes(number) || isJoiner(one))
  const wasGone = (one) =>
    replica.absences.some(({ from, to }) => to >= at && isAway(one, from, from))
  const wasKnown = (one) => replica.metAt.get(one.peer.id) < at && !wasGone(one)
  return knew.length > 0 && knew.every((one) => one.isStopping && !wasKnown(one))
}

function mayMiss(replica, { sender, at }, replicas) {
  const pair = [replica, sender]
  const isApart = pair.some((one) => isAway(one, at, sender.endedAt))
  const isNew = at < replica.startedAt + replica.lateMs + gossipMs
  if (sender.isKilled || (sender.isStopping && (isApart || isNew))) return true
  if (pair.reduce((sum, one) => sum + awayMs(one, at, at + 2 * catchUpMs), 0) > catchUpMs)
    return true
  // A sender keeps events for the replicas that it has met, or that another replica names.
  const hasMet = (one) => one.metAt.get(replica.peer.id) < at && one.endedAt > at
  const hasNamer = replicas.some((one) => hasMet(one) && !isAway(one, at, at + gossipMs))
  const wasAlone = replica.absences.some(({ from }) => from < replica.startedAt + gossipMs)
  const isSenderNew = replica.absences.some(
    ({ from, to }) => from < sender.startedAt + sender.lateMs + gossipMs && to + gossipMs > at,
  )
  const isUnmet = sender.absences.some(
    ({ from, to }) => from < replica.startedAt + replica.lateMs + gossipMs && to + gossipMs > at,
  )
  return isApart && (wasAlone || isUnmet || (isSenderNew && !hasNamer))
}

/** The replica was away when the party ended, and no replica that saw it end was there to ask. */
function mayAssumeWorst(replica, party, at, processes) {
  if (party === undefined) return false
  const isLong = awayMs(party, at - 2 * catchUpMs, at) > catchUpMs
  if (!party.isStopping && !isLong) return false
  const from = isLong ? at - 2 * catchUpMs : (party.stoppingAt ?? party.endedAt) - detectionMs
  const to = Math.min(at, party.endedAt + detectionMs)
  const isWitness = (one) =>
    one.kind === 'replica' &&
    one.startedAt + gossipMs < from &&
    !one.isStopping &&
    !isAway(one, from, at)
  // Without evidence, a crash beside other absences looks like this replica's own cut.
  const seemedCut = party.isSilent && processes.some((one) => isAway(one, from, at))
  const wasApart = [replica, party].some((one) => isAway(one, from, to)) || seemedCut
  return wasApart && !processes.some((one) => one !== party && one !== replica && isWitness(one))
}
