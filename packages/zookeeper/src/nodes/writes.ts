/** Translates a client's write into strict steps, and their outcome into the reply. */
import {
  type Identity,
  isNodePath,
  type LeaseOutcome,
  type LeaseRefusal,
  type Limits,
  type NodeOutcome,
  type NodeRecords,
  numberedPath,
  permits,
  rights,
  rootPath,
  type StateCopy,
  type StrictStep,
} from '@quorate/replicated-state'
import type { Subtrees } from '../access/subtrees.ts'
import { errors, opcodes } from '../wire/codes.ts'
import type { JuteWriter } from '../wire/jute.ts'
import {
  type Answer,
  writeEndOfSteps,
  writeFailedStep,
  writeStat,
  writeStep,
} from '../wire/replies.ts'
import type { Change, Write } from '../wire/requests.ts'
import { isSameAcl, storedAcl } from './acls.ts'
import { aclOfAncestor, maskedStat } from './ancestors.ts'
import { isReserved, isReservedNode } from './node-view.ts'

export interface Translated {
  readonly steps: readonly StrictStep[]
  /** The error of the last step, if that is a `refuse`. */
  readonly error: number
}

/** What a gateway's writes may do. */
interface Scope {
  readonly copy: StateCopy
  readonly subtrees: Subtrees
}

const modes = { ephemeral: [1, 3], sequential: [2, 3, 6], container: 4, timed: [5, 6], last: 6 }
const maxTtlMs = 2 ** 40 - 1
const noBytes = new Uint8Array(0)

/** The path of a change, with a number if it creates a sequential node. */
export function fullPathOf(change: Change): string {
  const isNumbered = change.type === 'create' && modes.sequential.includes(change.mode)
  return isNumbered ? numberedPath(change.path, 0) : change.path
}

export function translate(
  write: Write,
  identities: readonly Identity[],
  limits: Limits,
  scope: Scope,
): Translated {
  const { subtrees } = scope
  const steps: StrictStep[] = []
  for (const change of write.changes) {
    const step = subtrees.allows(change)
      ? stepOf(change, identities, limits)
      : stepOutside(change, identities, scope)
    if (typeof step === 'number') return { steps: [...steps, { type: 'refuse' }], error: step }
    steps.push(step)
  }
  return { steps, error: errors.ok }
}

/**
 * Outside its subtrees, a client can only give an ancestor the ACL that it already has, and that
 * writes nothing. Hadoop's elector does so if its list has the scheme `auth`, which is stored expanded.
 */
function stepOutside(
  change: Change,
  identities: readonly Identity[],
  { copy, subtrees }: Scope,
): StrictStep | number {
  if (change.type !== 'setAcl') return errors.noPermission
  const { path, version } = change
  const acl = aclOfAncestor(copy, subtrees, path)
  if (acl === undefined || !permits(acl, rights.admin, identities)) return errors.noPermission
  const given = storedAcl(change.acl, identities)
  if (given === undefined || !isSameAcl(given, acl)) return errors.noPermission
  // An ancestor's Stat shows the version 0.
  return version === -1 || version === 0 ? { type: 'check', path, version: -1 } : errors.badVersion
}

/** Returns an error code if the change is invalid in any state. */
function stepOf(
  change: Change,
  identities: readonly Identity[],
  limits: Limits,
): StrictStep | number {
  const { path } = change
  if (!path.startsWith('/') || path.includes('\0')) return errors.badArguments
  if (isReserved(path)) return reservedError(change)
  if ('data' in change && (change.data?.length ?? 0) > limits.valueBytes) return errors.badArguments
  switch (change.type) {
    case 'create':
      return createOf(change, identities)
    case 'setData': {
      const { data, version } = change
      const type = path === rootPath ? 'set-root' : 'set'
      return { type, path, value: data ?? noBytes, isNull: data === undefined, version }
    }
    case 'setAcl': {
      if (!isNodePath(path, limits.pathBytes)) return errors.badArguments
      const acl = storedAcl(change.acl, identities)
      return acl ? { type: 'set-acl', path, acl, version: change.version } : errors.invalidAcl
    }
    default:
      return { type: change.type, path, version: change.version }
  }
}

function createOf(
  { path, data, acl: given, mode, ttlMs }: Change & { type: 'create' },
  identities: readonly Identity[],
): StrictStep | number {
  const isTimed = modes.timed.includes(mode)
  const isTtlValid = isTimed ? ttlMs > 0 && ttlMs <= maxTtlMs : ttlMs < 0
  if (mode < 0 || mode > modes.last || !isTtlValid) return errors.badArguments
  const acl = storedAcl(given, identities)
  if (acl === undefined) return errors.invalidAcl
  return {
    type: 'create',
    path,
    value: data ?? noBytes,
    isNull: data === undefined,
    acl,
    ephemeral: modes.ephemeral.includes(mode),
    sequential: modes.sequential.includes(mode),
    container: mode === modes.container,
    ttlMs: isTimed ? ttlMs : 0,
  }
}

function reservedError({ type, path }: Change): number {
  if (type === 'create') return isReservedNode(path) ? errors.nodeExists : errors.noPermission
  if (!isReservedNode(path)) return errors.noNode
  return type === 'delete' ? errors.badArguments : errors.noPermission
}

const errorsOfRefusals: Partial<Record<LeaseRefusal, number>> = {
  'bad-path': errors.badArguments,
  'bad-version': errors.badVersion,
  'no-node': errors.noNode,
  'no-permission': errors.noPermission,
  'node-exists': errors.nodeExists,
  'not-empty': errors.notEmpty,
  'ephemeral-parent': errors.ephemeralParent,
}

/** `refused` is the error of the `refuse` step, if the write has one. */
export function answerOf(
  { isMulti, changes }: Write,
  { refusal, step, nodes = [] }: LeaseOutcome,
  refused: number,
  { copy, subtrees }: Scope,
): Answer {
  if (refusal === undefined) {
    return (writer) => {
      for (const [i, change] of changes.entries()) {
        const opcode = isMulti ? opcodeOfResult(change) : opcodeOf(change)
        if (isMulti) writeStep(writer, opcode)
        const { path } = change
        const masked = change.type === 'setAcl' ? maskedStat(copy, subtrees, path) : undefined
        const node = masked === undefined ? nodes[i] : { stat: masked }
        writeResult(writer, { opcode, path, ...node }, copy.records)
      }
      if (isMulti) writeEndOfSteps(writer)
    }
  }
  const error = refusal === 'refused' ? refused : (errorsOfRefusals[refusal] ?? errors.system)
  if (!isMulti || step === undefined) return error
  return (writer) => {
    for (let i = 0; i < changes.length; i++) {
      writeFailedStep(writer, i < step ? errors.ok : i === step ? error : errors.notTried)
    }
    writeEndOfSteps(writer)
  }
}

function opcodeOf(change: Change): number {
  if (change.type !== 'create') return opcodes[change.type]
  return change.opcode === opcodes.create ? opcodes.create : opcodes.create2
}

/** In a multi, ZooKeeper 3.8 returns a Stat only for a new container or TTL node. */
function opcodeOfResult(change: Change): number {
  if (change.type !== 'create') return opcodes[change.type]
  return change.mode >= modes.container ? opcodes.create2 : opcodes.create
}

function writeResult(
  writer: JuteWriter,
  { opcode, path, stat, sequence }: NodeOutcome & { opcode: number; path: string },
  records: NodeRecords,
): void {
  if (opcode === opcodes.create || opcode === opcodes.create2) {
    writer.text(sequence === undefined ? path : numberedPath(path, sequence))
  }
  if (stat !== undefined && opcode !== opcodes.create) writeStat(writer, stat, records)
}
