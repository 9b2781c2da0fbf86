/**
 * Begins a sender's sequence. The peer keeps the events for any member until a replica has answered,
 * and then for the replicas that the answers name. So a replica that the sender meets late catches up.
 */
import type { Group } from './group.ts'
import { RollCall, roundMs } from './roll-call.ts'

/** The peer keeps no broadcast for longer. */
const maxRounds = 120_000 / roundMs
/** How long a large burst or a stop waits for the first replica. Rounds do not pass in a stall. */
const patientRounds = 7_500 / roundMs

/** Resolves when the sender has met all live replicas, or has looked for them long enough. */
export function meet(group: Group): Promise<void> {
  const { promise, resolve } = Promise.withResolvers<void>()
  void callRoll(group, resolve).finally(resolve)
  return promise
}

async function callRoll(group: Group, onMet: () => void): Promise<void> {
  const { hooks } = group.peer.messages
  const call = new RollCall(group, () => ({ sent: { ...group.marker, n: 0 } }))
  hooks.keepFor(group.topic)
  for (let round = 1; round <= maxRounds && !call.hasPeerStopped && !group.hasStopped; round++) {
    await call.round()
    if (round >= patientRounds) onMet()
    if (call.answers.size === 0) continue
    const members = [...call.unmet, ...call.away].filter((id) => id !== group.peer.id)
    hooks.keepFor(group.topic, members)
    if (call.unmet.length === 0) onMet()
    if (call.isDone) return
  }
}
