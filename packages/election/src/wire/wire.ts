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
  if (frame.beat !== undefined) return heartbeatOf(frame.beat)
  if (frame.beatAck !== undefined) return withRound('beat-ack', frame.beatAck)
  if (frame.ask !== undefined) return claiming({ type: 'ask', term: frame.ask.term }, frame.ask)
  if (frame.preVoteRequest !== undefined) return preVoteRequestOf(frame.preVoteRequest)
  if (frame.voteRequest !== undefined) return voteRequestOf(frame.voteRequest)
  if (frame.preVote !== undefined) {
    const { transferOf } = frame.preVote
    const preVote = withBallot('pre-vote', frame.preVote)
    if (preVote === undefined || transferOf === undefined) return preVote
    return isNumber(transferOf) ? { ...preVote, transferOf } : undefined
  }
  if (frame.vote !== undefined) return withBallot('vote', frame.vote)
  if (frame.answer !== undefined) {
    const { term, outranks } = frame.answer
    return isNumber(term) ? { type: 'answer', term, outranks } : undefined
  }
  if (frame.token !== undefined) {
    const { term, origin } = frame.token
    return isId(origin) ? claiming({ type: 'token', term, origin }, frame.token) : undefined
  }
  if (frame.prepared !== undefined) {
    const { term, granted } = frame.prepared
    return isNumber(term) ? { type: 'prepared', term, isReady: granted } : undefined
  }
  if (frame.stale !== undefined) return withTerm('stale', frame.stale)
  if (frame.prepare !== undefined) return withTerm('prepare', frame.prepare)
  return frame.handOver === undefined ? undefined : withTerm('hand-over', frame.handOver)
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

function withTerm(
  type: 'stale' | 'prepare' | 'hand-over',
  { term }: { term: number },
): ElectionMessage | undefined {
  return isNumber(term) ? { type, term } : undefined
}

function withRound(
  type: 'beat' | 'beat-ack',
  content: { term: number; round: number },
): ElectionMessage | undefined {
  const { term, round } = content
  return isNumber(term) && isNumber(round) ? { type, term, round } : undefined
}

function heartbeatOf(wire: NonNullable<ElectionFrame['beat']>): ElectionMessage | undefined {
  const { stickinessMs } = wire
  const heartbeat = withRound('beat', wire)
  if (heartbeat?.type !== 'beat' || stickinessMs === undefined) return heartbeat
  return isPeriod(stickinessMs) ? { ...heartbeat, stickinessMs } : undefined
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

function withBallot<Type extends 'pre-vote' | 'vote'>(
  type: Type,
  { term, granted }: { term: number; granted: boolean },
): { type: Type; term: number; granted: boolean } | undefined {
  return isNumber(term) ? { type, term, granted } : undefined
}

function isNumber(value: number): boolean {
  return Number.isInteger(value) && value >= 0 && value <= maxNumber
}

function isId(value: PeerId): boolean {
  return value.length > 0 && value.length <= maxIdLength
}
