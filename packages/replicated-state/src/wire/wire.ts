/**
 * Encodes and decodes messages. Decoding never throws, allocates no more than its input's size, and
 * returns undefined for input that is malformed or out of range. Unknown fields are skipped.
 */
import type { Term } from '@quorate/kernel'
import { type Operation, sizeOf } from '../kv/operation.ts'
import {
  maxEntriesPerMessage,
  maxLeases,
  maxLimits,
  maxOperationBytes,
  maxOperationsInFlight,
  maxSnapshotBytes,
  maxStrictSteps,
} from '../limits.ts'
import type { Encoded, StateBody, StateMessage } from '../message.ts'
import { decodeEntry, readOperation, wireOperation } from './entry-codec.ts'
import { Frame } from './generated/wire.js'
import { isAttachment } from './lease-codec.ts'
import { isId, isNumber, isSeats } from './ranges.ts'

const decodeOptions = {
  limits: {
    append: { entries: maxEntriesPerMessage },
    operations: {
      operations: maxOperationsInFlight,
      operations$: {
        transaction: { steps: maxLimits.transactionSteps },
        lease: { steps: maxStrictSteps },
      },
    },
    renewLeases: { attachments: maxLeases },
    leasesRenewed: { attachments: maxLeases },
  },
}

/** The cluster id is empty if the sender belongs to no cluster. */
const isCluster = (text: string): boolean => text === '' || isId(text)

export function encode(message: StateMessage): Uint8Array {
  const { term, cluster } = message
  switch (message.type) {
    case 'append': {
      const { previousTerm, previousIndex, commit, probe, publish } = message
      const entries = message.entries.map(({ bytes }) => bytes)
      const append = { previousTerm, previousIndex, commit, probe, entries, publish }
      return Frame.encode({ term, cluster, append } as Partial<Frame>)
    }
    case 'append-ack': {
      const { index, persisted, commit, listeners = 0 } = message
      return Frame.encode({ term, cluster, appendAck: { index, persisted, commit, listeners } })
    }
    case 'append-reject':
      return Frame.encode({ term, cluster, appendReject: message })
    case 'snapshot-chunk':
      return Frame.encode({ term, cluster, snapshotChunk: message } as Partial<Frame>)
    case 'snapshot-ack':
      return Frame.encode({ term, cluster, snapshotAck: message })
    case 'follow':
      return Frame.encode({ term, cluster, follow: message })
    case 'operations': {
      const { session, first, acknowledged } = message
      const operations = message.operations.map(wireOperation)
      return Frame.encode({
        term,
        cluster,
        operations: { session, first, acknowledged, operations },
      })
    }
    case 'open-session':
      return Frame.encode({ term, cluster, openSession: message })
    case 'close-session':
      return Frame.encode({ term, cluster, closeSession: message })
    case 'keep-alive':
      return Frame.encode({ term, cluster, keepAlive: message })
    case 'keep-alive-ack':
      return Frame.encode({ term, cluster, keepAliveAck: message })
    case 'read-request':
      return Frame.encode({ term, cluster, readRequest: message })
    case 'read-reply':
      return Frame.encode({ term, cluster, readReply: message })
    case 'crash':
      return Frame.encode({ term, cluster, crash: message })
    case 'renew-leases':
      return Frame.encode({ term, cluster, renewLeases: message } as unknown as Frame)
    case 'leases-renewed':
      return Frame.encode({ term, cluster, leasesRenewed: message } as unknown as Frame)
    case 'set-seats':
      return Frame.encode({ term, cluster, setSeats: message })
  }
}

export function decode(bytes: Uint8Array): StateMessage | undefined {
  try {
    const frame = Frame.decode(bytes, decodeOptions)
    const { term, cluster } = frame
    if (!isNumber(term) || !isCluster(cluster)) return undefined
    const body = readLogBody(frame) ?? readRequestBody(frame) ?? readRenewal(frame)
    return body === undefined ? undefined : { ...body, term, cluster }
  } catch {
    return undefined
  }
}

/** Bodies about the log. */
function readLogBody(frame: Frame): StateBody | undefined {
  const { append, appendAck, appendReject, snapshotChunk, snapshotAck, follow } = frame
  if (append !== undefined) return readAppend(append, frame.term)
  if (appendAck !== undefined) {
    const { index, persisted, commit, listeners } = appendAck
    if (!isNumber(index) || !isNumber(persisted) || !isNumber(commit)) return undefined
    return { type: 'append-ack', index, persisted, commit, ...(listeners > 0 && { listeners }) }
  }
  if (appendReject !== undefined) return readNumbers({ type: 'append-reject', ...appendReject })
  if (snapshotChunk !== undefined) return readChunk(snapshotChunk)
  if (snapshotAck !== undefined) return readNumbers({ type: 'snapshot-ack', ...snapshotAck })
  return follow && readNumbers({ type: 'follow', ...follow })
}

/** Bodies about sessions, operations and reads. */
function readRequestBody(frame: Frame): StateBody | undefined {
  const { operations, openSession, closeSession, keepAlive, keepAliveAck } = frame
  const { readRequest, readReply, crash, setSeats } = frame
  if (operations !== undefined) return readOperations(operations)
  if (openSession !== undefined) {
    const { bootCounter, bootNonce, number } = openSession
    if (!isNumber(bootCounter) || !isId(bootNonce) || !isNumber(number)) return undefined
    return { type: 'open-session', bootCounter, bootNonce, number }
  }
  if (closeSession !== undefined) return readNumbers({ type: 'close-session', ...closeSession })
  if (keepAlive !== undefined || keepAliveAck !== undefined) {
    const { session, id } = keepAlive ?? (keepAliveAck as NonNullable<typeof keepAliveAck>)
    if (!isNumber(session) || !isNumber(id)) return undefined
    const grant = keepAliveAck?.grant
    if (grant !== undefined) {
      const { sessionTimeoutMs, driftBound } = grant
      const isTimeout = sessionTimeoutMs > 0 && Number.isFinite(sessionTimeoutMs)
      const isValid = isTimeout && driftBound >= 0 && driftBound < 1
      return isValid ? { type: 'keep-alive-ack', session, id, grant } : undefined
    }
    return { type: keepAlive === undefined ? 'keep-alive-ack' : 'keep-alive', session, id }
  }
  if (readRequest !== undefined) return readNumbers({ type: 'read-request', ...readRequest })
  if (readReply !== undefined) return readNumbers({ type: 'read-reply', ...readReply })
  if (crash !== undefined) {
    const { peer, bootCounter } = crash
    return isId(peer) && isNumber(bootCounter) ? { type: 'crash', peer, bootCounter } : undefined
  }
  if (setSeats !== undefined) {
    const { seats, above } = setSeats
    return isSeats(seats) && isNumber(above) ? { type: 'set-seats', seats, above } : undefined
  }
  return undefined
}

/** Returns a flat body if all its numbers are in range. */
function readNumbers(body: StateBody): StateBody | undefined {
  const isValid = Object.values(body).every((field) => typeof field !== 'number' || isNumber(field))
  return isValid ? body : undefined
}

function readRenewal({ renewLeases, leasesRenewed }: Frame): StateBody | undefined {
  const renewal = renewLeases ?? leasesRenewed
  if (renewal === undefined || !Number.isSafeInteger(renewal.id)) return undefined
  if (!renewal.attachments.every(isAttachment)) return undefined
  return { type: renewLeases === undefined ? 'leases-renewed' : 'renew-leases', ...renewal }
}

function readAppend(append: NonNullable<Frame['append']>, term: Term): StateBody | undefined {
  const { previousTerm, previousIndex, commit, probe, publish } = append
  if (!isNumber(previousTerm) || !isNumber(previousIndex) || !isNumber(commit)) return undefined
  if (!isNumber(previousIndex + append.entries.length)) return undefined
  const entries: Encoded[] = []
  let lastTerm = previousTerm
  for (const bytes of append.entries) {
    const encoded = decodeEntry(bytes)
    // Terms never decrease along a log, and no peer sends entries from a later term than its own.
    if (encoded === undefined || encoded.entry.term < lastTerm) return undefined
    lastTerm = encoded.entry.term
    entries.push(encoded)
  }
  if (lastTerm > term) return undefined
  const body = { type: 'append', previousTerm, previousIndex, commit, probe, entries } as const
  return publish ? { ...body, publish } : body
}

function readChunk(wire: NonNullable<Frame['snapshotChunk']>): StateBody | undefined {
  const { lastTerm, lastIndex, offset, total, chunk } = wire
  if (!isNumber(lastTerm) || !isNumber(lastIndex) || !isNumber(offset)) return undefined
  if (!isNumber(total) || total === 0 || total > maxSnapshotBytes) return undefined
  if (lastIndex === 0 || offset + chunk.length > total) return undefined
  return { type: 'snapshot-chunk', lastTerm, lastIndex, offset, total, chunk }
}

function readOperations(wire: NonNullable<Frame['operations']>): StateBody | undefined {
  const { session, first, acknowledged } = wire
  if (!isNumber(session) || !isNumber(first) || first === 0) return undefined
  if (!isNumber(acknowledged) || !isNumber(first + wire.operations.length)) return undefined
  const operations: Operation[] = []
  for (const each of wire.operations) {
    const operation = readOperation(each)
    if (operation === undefined || sizeOf(operation) > maxOperationBytes) return undefined
    operations.push(operation)
  }
  return { type: 'operations', session, first, acknowledged, operations }
}
