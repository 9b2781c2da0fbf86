/**
 * Pure state machines for leader election (bully or ring, with terms, votes and a lease),
 * leadership transfer and cluster bootstrap.
 *
 * It detects no failures (membership does) and replicates no data (replicated-state does).
 *
 * ```ts
 * import { Election } from 'quorate/election'
 * import { lanTiming, seededRandom } from 'quorate/kernel'
 *
 * const random = seededRandom(1)
 * const election = new Election({ id: 'a', timing: lanTiming, random, hasRestarted: false, now: 0 })
 * for (const effect of election.step({ type: 'voters', voters: ['a'] }, 0)) {
 *   if (effect.type === 'persist') election.step({ type: 'persisted', token: effect.token }, 1)
 * }
 * console.log(election.isLeader(1)) // true: a sole voter elects itself, once its vote is durable
 * ```
 *
 * @packageDocumentation
 */

export { Bootstrap } from './bootstrap/bootstrap.ts'
export type {
  BootstrapEffect,
  BootstrapInput,
  BootstrapMark,
  BootstrapMessage,
  BootstrapOptions,
  BootstrapRecord,
  BootstrapState,
  Proposal,
} from './bootstrap/contract.ts'
export {
  decodeBootstrapMessage,
  decodeBootstrapRecord,
  encodeBootstrapMessage,
  encodeBootstrapRecord,
} from './bootstrap/wire.ts'
export {
  comparePositions,
  maxPriority,
  noPosition,
  type Position,
} from './campaign/rank.ts'
export type { Algorithm } from './campaign/strategy.ts'
export type {
  ElectionEffect,
  ElectionInput,
  ElectionMark,
  Role,
  TransferOutcome,
} from './contract.ts'
export { Election } from './election.ts'
export { type ElectionMessage, termSpokenIn } from './message.ts'
export type { ElectionOptions } from './options.ts'
export type { VoteRecord } from './wire/wire.ts'
export {
  decodeElectionMessage,
  decodeVote,
  encodeElectionMessage,
  encodeVote,
} from './wire/wire.ts'
