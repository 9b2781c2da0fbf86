/**
 * Encodes and decodes election messages and the stored vote. Decoders never throw: they return
 * undefined for input that is malformed, out of range or too large. They skip unknown fields.
 */
import { isAnyValue, MessageTable, optionalField, type PeerId, type Term } from '@quorate/kernel'
import { maxPriority, type Position } from '../campaign/rank.ts'
import type { ElectionMessage } from '../message.ts'
import { ElectionFrame, VoteRecord as StoredVote } from './generated/wire.js'

/** The voter state that must survive a crash. */
export interface VoteRecord {
  readonly term: Term
  readonly vote?: PeerId | undefined
  /** For how long a restarted voter must support no candidate, at least. */
  readonly promisedMs?: number | undefined
}

/** Longer than any election timeout that a peer accepts as an option. */
export const maxPeriodMs = 3_600_000

/** No valid message is longer than this. */
const maxBytes = 1024

/** Keeps increments exact. No cluster runs long enough to reach this value. */
const maxNumber = 2 ** 52

const maxIdLength = 128

const term = isNumber
const rank = { last: isPosition, priority: optionalField(isPriority, 0) }
const transferOf = optionalField(isNumber)

const messages = new MessageTable<ElectionMessage>({
  beat: {
    term,
    round: isNumber,
    electionTimeoutMs: optionalField(isPeriod),
    stallMs: optionalField(isPeriod),
  },
  'beat-ack': {
    term,
    round: isNumber,
    electionTimeoutMs: optionalField(isPeriod),
    stallMs: optionalField(isPeriod),
  },
  ask: { term, ...rank },
  'pre-vote-request': { term, transferOf, ...rank },
  'vote-request': { term, last: isPosition, handedOver: optionalField(isNumber) },
  'pre-vote': { term, granted: isAnyValue, transferOf },
  vote: { term, granted: isAnyValue, contactAgeMs: optionalField(isPeriod) },
  answer: { term, outranks: isAnyValue },
  token: { term, origin: isId, ...rank },
  prepared: { term, isReady: isAnyValue },
  stale: { term },
  prepare: { term },
  'hand-over': { term },
})

export function encodeElectionMessage(message: ElectionMessage): Uint8Array {
  return ElectionFrame.encode(messages.toFrame(message))
}

export function decodeElectionMessage(bytes: Uint8Array): ElectionMessage | undefined {
  if (bytes.length > maxBytes) return undefined
  try {
    return messages.fromFrame(ElectionFrame.decode(bytes))
  } catch {
    return undefined
  }
}

export function encodeVote(record: VoteRecord): Uint8Array {
  const { term, vote, promisedMs } = record
  return StoredVote.encode({
    term,
    ...(vote !== undefined && { vote }),
    ...(promisedMs !== undefined && { promisedMs }),
  })
}

/** Reads what a `persist` effect wrote; undefined when it is damaged. */
export function decodeVote(bytes: Uint8Array): VoteRecord | undefined {
  if (bytes.length > maxBytes) return undefined
  try {
    const { term, vote, promisedMs } = StoredVote.decode(bytes)
    if (!isNumber(term) || !isPeriod(promisedMs ?? 0)) return undefined
    const record = promisedMs === undefined ? { term } : { term, promisedMs }
    if (vote === undefined) return record
    return isId(vote) ? { ...record, vote } : undefined
  } catch {
    return undefined
  }
}

function isPeriod(ms: number): boolean {
  return ms >= 0 && ms <= maxPeriodMs
}

function isPosition(last: Position | undefined): last is Position {
  return last !== undefined && isNumber(last.term) && isNumber(last.index)
}

function isPriority(priority: number): boolean {
  return Number.isInteger(priority) && Math.abs(priority) <= maxPriority
}

function isNumber(value: number): boolean {
  return Number.isInteger(value) && value >= 0 && value <= maxNumber
}

function isId(value: PeerId): boolean {
  return value.length > 0 && value.length <= maxIdLength
}
