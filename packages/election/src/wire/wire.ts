/**
 * Encodes and decodes election messages and the stored vote. Decoders never throw: they return
 * undefined for input that is malformed, out of range or too large. They skip unknown fields.
 */
import type { PeerId, Term } from '@quorate/kernel'
import { type Claim, maxPriority, type Position } from '../campaign/rank.ts'
import type { ElectionMessage } from '../message.ts'
import {
  ElectionFrame,
  VoteRecord as StoredVote,
  type Request as WireRequest,
} from './generated/wire.js'

/** The voter state that must survive a crash. */
export interface VoteRecord {
  readonly term: Term
  readonly vote?: PeerId | undefined
  /** For how long a restarted voter must support no candidate, at least. */
  readonly promisedMs?: number | undefined
}

/** Longer than any election timeout that a peer accepts as an option. */
const maxPeriodMs = 3_600_000

/** No valid message is longer than this. */
const maxBytes = 1024

/** Keeps increments exact. No cluster runs long enough to reach this value. */
const maxNumber = 2 ** 52

const maxIdLength = 128

export function encodeElectionMessage(message: ElectionMessage): Uint8Array {
  return ElectionFrame.encode(frameOf(message))
}

export function decodeElectionMessage(bytes: Uint8Array): ElectionMessage | undefined {
  if (bytes.length > maxBytes) return undefined
  try {
    return messageOf(ElectionFrame.decode(bytes))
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

function frameOf(message: ElectionMessage): Partial<ElectionFrame> {
  switch (message.type) {
    case 'ask':
      return { ask: withPriority(message) }
    case 'answer':
      return { answer: message }
    case 'pre-vote-request':
      return { preVoteRequest: withPriority(message) }
    case 'pre-vote':
      return { preVote: message }
    case 'vote-request':
      return { voteRequest: { ...message, priority: 0 } }
    case 'vote':
      return { vote: message }
    case 'beat':
      return { beat: message }
    case 'beat-ack':
      return { beatAck: message }
    case 'stale':
      return { stale: message }
    case 'token':
      return { token: withPriority(message) }
    case 'prepare':
      return { prepare: message }
    case 'prepared':
      return { prepared: { term: message.term, granted: message.isReady } }
    case 'hand-over':
      return { handOver: message }
  }
}

function messageOf(frame: ElectionFrame): ElectionMessage | undefined {
  const { beat, beatAck, ask, preVoteRequest, voteRequest, preVote, vote, answer, token } = frame
  const { prepared, stale, prepare, handOver } = frame
  if (beat !== undefined) return heartbeatOf(beat)
  if (beatAck !== undefined) {
    return checked({ type: 'beat-ack', term: beatAck.term, round: beatAck.round })
  }
  if (ask !== undefined) return claiming({ type: 'ask', term: ask.term }, ask)
  if (preVoteRequest !== undefined) return preVoteRequestOf(preVoteRequest)
  if (voteRequest !== undefined) return voteRequestOf(voteRequest)
  if (preVote !== undefined) return checked({ type: 'pre-vote', ...preVote })
  if (vote !== undefined) return checked({ type: 'vote', term: vote.term, granted: vote.granted })
  if (answer !== undefined) return checked({ type: 'answer', ...answer })
  if (token !== undefined) {
    const { term, origin } = token
    return isId(origin) ? claiming({ type: 'token', term, origin }, token) : undefined
  }
  if (prepared !== undefined) {
    return checked({ type: 'prepared', term: prepared.term, isReady: prepared.granted })
  }
  if (stale !== undefined) return checked({ type: 'stale', term: stale.term })
  if (prepare !== undefined) return checked({ type: 'prepare', term: prepare.term })
  return handOver && checked({ type: 'hand-over', term: handOver.term })
}

function preVoteRequestOf(wire: WireRequest): ElectionMessage | undefined {
  const { term, transferOf } = wire
  if (transferOf === undefined) return claiming({ type: 'pre-vote-request', term }, wire)
  const request = { type: 'pre-vote-request', term, transferOf } as const
  return isNumber(transferOf) ? claiming(request, wire) : undefined
}

function voteRequestOf({ term, last, handedOver }: WireRequest): ElectionMessage | undefined {
  if (!isNumber(term) || !isPosition(last)) return undefined
  const request = { type: 'vote-request', term, last: positionOf(last) } as const
  if (handedOver === undefined) return request
  return isNumber(handedOver) ? { ...request, handedOver } : undefined
}

function heartbeatOf(wire: NonNullable<ElectionFrame['beat']>): ElectionMessage | undefined {
  const { term, round, stickinessMs } = wire
  const heartbeat = checked({ type: 'beat', term, round })
  if (heartbeat?.type !== 'beat' || stickinessMs === undefined) return heartbeat
  return isPeriod(stickinessMs) ? { ...heartbeat, stickinessMs } : undefined
}

/** Returns a flat message if all its numbers are in range. */
function checked(message: ElectionMessage): ElectionMessage | undefined {
  const fields = Object.values(message)
  return fields.every((field) => typeof field !== 'number' || isNumber(field)) ? message : undefined
}

function isPeriod(ms: number): boolean {
  return ms >= 0 && ms <= maxPeriodMs
}

/** The wire format always includes a priority. */
function withPriority<Message extends Claim>(message: Message): Message & { priority: number } {
  return { ...message, priority: message.priority ?? 0 }
}

/** Adds the frame's rank to the message. Returns undefined if the rank or term is invalid. */
function claiming<Message extends { readonly term: number }>(
  message: Message,
  { last, priority }: { last?: Position; priority: number },
): (Message & Claim) | undefined {
  if (!isNumber(message.term) || !isPosition(last)) return undefined
  if (!Number.isInteger(priority) || Math.abs(priority) > maxPriority) return undefined
  const claim = { ...message, last: positionOf(last) }
  return priority === 0 ? claim : { ...claim, priority }
}

function isPosition(last: Position | undefined): last is Position {
  return last !== undefined && isNumber(last.term) && isNumber(last.index)
}

function positionOf({ term, index }: Position): Position {
  return { term, index }
}

function isNumber(value: number): boolean {
  return Number.isInteger(value) && value >= 0 && value <= maxNumber
}

function isId(value: PeerId): boolean {
  return value.length > 0 && value.length <= maxIdLength
}
