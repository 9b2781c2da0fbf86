/**
 * Encodes and decodes log entries and operations. Decoding never throws: it returns undefined for
 * input that is malformed or out of range. An operation over the limits is well-formed here; every
 * copy refuses it when applying it.
 */

import { encodeMessage, WireWriter } from '@quorate/kernel'
import type { Operation } from '../kv/operation.ts'
import { maxLogTime, maxSettingsBytes, maxVoters } from '../limits.ts'
import {
  type Configuration,
  type Entry,
  epochOf,
  type LogTime,
  type SessionId,
} from '../log/entry.ts'
import type { Encoded } from '../message.ts'
import { kindOf, typeIn } from '../operations/operation-kinds.ts'
import {
  LogEntry,
  type Configuration as WireConfiguration,
  type Operation as WireOperation,
  type SessionOpening as WireSessionId,
  type Step as WireStep,
} from './generated/wire.js'
import { isId, isNumber, isVoterCount } from './ranges.ts'

const decodeOptions = {
  limits: { configuration: { voters: maxVoters } },
}

export interface Decoded extends Encoded {
  /**
   * The commit index when the entry was appended (BookKeeper's "last add confirmed"), or 0. By log
   * matching, a peer that holds this entry also holds the committed ones, and may apply them
   * without a leader.
   */
  readonly commit: number
}

/** The log keeps its entries, so they share no slab with messages. */
const entryWriter = new WireWriter()

function encodeWire(wire: Partial<LogEntry>): Uint8Array {
  return encodeMessage(wire, LogEntry.codec(), entryWriter)
}

export function encodeEntry(entry: Entry, commit = 0): Uint8Array {
  const { term } = entry
  switch (entry.type) {
    case 'noop':
      return encodeWire({ term, commit, noop: { termId: entry.termId ?? 0 } })
    case 'configuration':
      return encodeWire({
        term,
        commit,
        configuration: wireConfiguration(entry.configuration),
      })
    case 'open-session':
      return encodeWire({ term, commit, openSession: wireSessionId(entry.session) })
    case 'end-session': {
      const { session, isClosing } = entry
      return encodeWire({ term, commit, endSession: { session, isClosing } })
    }
    case 'operation': {
      const { session, sequence, acknowledged, time = 0 } = entry
      const operation = wireOperation(entry.operation)
      const operationOf = { session, sequence, acknowledged, operation, time }
      return encodeWire({ term, commit, operation: operationOf })
    }
    case 'end-lease':
      return encodeWire({ term, commit, endLease: { lease: entry.lease } })
    case 'expire-keys':
      return encodeWire({ term, commit, expireKeys: { time: entry.time ?? 0 } })
  }
}

/** Returns the entry together with its bytes; undefined if they are not a valid entry. */
export function decodeEntry(bytes: Uint8Array): Decoded | undefined {
  try {
    const wire = LogEntry.decode(bytes, decodeOptions)
    const entry = readEntry(wire)
    const { commit } = wire
    return entry === undefined || !isNumber(commit) ? undefined : { entry, bytes, commit }
  } catch {
    return undefined
  }
}

/** @internal */
export function wireOperation(operation: Operation): WireOperation {
  return kindOf(operation.type).encode(operation)
}

/** @internal */
export function readOperation(wire: WireOperation): Operation | undefined {
  const type = typeIn(wire)
  return type && kindOf(type).decode(wire as Required<WireOperation & WireStep>)
}

/** @internal */
export function wireConfiguration(configuration: Configuration): WireConfiguration {
  const { foundingId, voters, seats } = configuration
  const settings = configuration.settings as Uint8Array<ArrayBuffer>
  const recoveries = epochOf(configuration) - 1
  const { revision: floorRevision = 0, sequence: floorSequence = 0 } = configuration.floor ?? {}
  const floor = { floorRevision, floorSequence }
  return { foundingId, voters: [...voters], seats, settings, recoveries, ...floor }
}

/** @internal */
export function readConfiguration(wire: WireConfiguration): Configuration | undefined {
  const { foundingId, voters, seats, settings, recoveries } = wire
  const isValid =
    isId(foundingId) &&
    voters.length > 0 &&
    voters.length <= maxVoters &&
    voters.every(isId) &&
    new Set(voters).size === voters.length &&
    isVoterCount(seats) &&
    Number.isSafeInteger(1 + recoveries) &&
    settings.length <= maxSettingsBytes
  const floor = { revision: wire.floorRevision, sequence: wire.floorSequence }
  if (!isValid || !isNumber(floor.revision) || !isNumber(floor.sequence)) return undefined
  const configuration = {
    foundingId,
    voters,
    seats,
    settings,
    ...(floor.revision > 0 && { floor }),
  }
  return recoveries === 0 ? configuration : { ...configuration, epoch: 1 + recoveries }
}

/** @internal */
export function wireSessionId({ peer, boot, number }: SessionId): WireSessionId {
  return { peer, bootCounter: boot.counter, bootNonce: boot.nonce, number }
}

/** @internal */
export function readSessionId(wire: WireSessionId): SessionId | undefined {
  const { peer, bootCounter, bootNonce, number } = wire
  if (!isId(peer) || !isNumber(bootCounter) || !isId(bootNonce) || !isNumber(number)) {
    return undefined
  }
  return { peer, boot: { counter: bootCounter, nonce: bootNonce }, number }
}

function readEntry(wire: LogEntry): Entry | undefined {
  const { term } = wire
  if (!isNumber(term)) return undefined
  if (wire.operation !== undefined) {
    const { session, sequence, acknowledged, time } = wire.operation
    const operation = wire.operation.operation && readOperation(wire.operation.operation)
    if (!isLogTime(time)) return undefined
    if (operation === undefined || !isNumber(session) || !isNumber(acknowledged)) return undefined
    if (!isNumber(sequence) || sequence === 0) return undefined
    if (time === 0) return { type: 'operation', term, session, sequence, acknowledged, operation }
    return { type: 'operation', term, session, sequence, acknowledged, operation, time }
  }
  if (wire.expireKeys !== undefined) {
    const { time } = wire.expireKeys
    return isLogTime(time) ? { type: 'expire-keys', term, ...at(time) } : undefined
  }
  if (wire.endLease !== undefined) {
    const { lease } = wire.endLease
    return isNumber(lease) ? { type: 'end-lease', term, lease } : undefined
  }
  if (wire.noop !== undefined) {
    const { termId } = wire.noop
    return isNumber(termId) ? { type: 'noop', term, ...(termId > 0 && { termId }) } : undefined
  }
  if (wire.openSession !== undefined) {
    const session = readSessionId(wire.openSession)
    return session === undefined ? undefined : { type: 'open-session', term, session }
  }
  if (wire.endSession !== undefined) {
    const { session, isClosing } = wire.endSession
    return isNumber(session) ? { type: 'end-session', term, session, isClosing } : undefined
  }
  if (wire.configuration !== undefined) {
    const configuration = readConfiguration(wire.configuration)
    return configuration === undefined ? undefined : { type: 'configuration', term, configuration }
  }
  return undefined
}

/**
 * Whether this is a log time to which the maximum time to live can be added. Snapshots use it too.
 */
export function isLogTime(time: number): boolean {
  return isNumber(time) && time <= maxLogTime
}

function at(time: LogTime): { readonly time?: LogTime } {
  return time === 0 ? {} : { time }
}
