/** Decodes a logged transaction into its changes. The records are those of `zookeeper.jute`. */
import { JuteReader, MalformedError, opcodes } from '@quorate/zookeeper'
import { containerOwner, ttlOwner } from '../owners.ts'
import { type AclEntry, readAcl, readData } from '../source.ts'
import { type Digest, readDigest } from './digest.ts'

type Data = Uint8Array | undefined

export type Change =
  | {
      readonly type: 'create'
      readonly path: string
      readonly data: Data
      readonly acl: readonly AclEntry[]
      readonly owner: bigint
      /** The parent's sequence counter afterwards. */
      readonly parentSequence: number
    }
  | { readonly type: 'delete'; readonly path: string }
  | { readonly type: 'set'; readonly path: string; readonly data: Data; readonly version: number }
  | {
      readonly type: 'set-acl'
      readonly path: string
      readonly acl: readonly AclEntry[]
      readonly version: number
    }
  | { readonly type: 'open-session'; readonly session: bigint }
  | { readonly type: 'close-session'; readonly session: bigint }

/** A failed step is logged without its path. */
type Step =
  | Change
  | { readonly type: 'check'; readonly path: string }
  | { readonly type: 'error'; readonly path: '' }

export interface Transaction {
  readonly zxid: bigint
  readonly time: bigint
  readonly changes: readonly Change[]
  /** What the client asked for. It does not send the deletions that end its session. */
  readonly steps: readonly Extract<Step, { path: string }>[]
  /** The size of the request's frame. It counts sequence numbers, and ACLs as they were stored. */
  readonly requestBytes: number
  /** Of the tree after this transaction. */
  readonly digest: Digest | undefined
}

/** The types that only the log has. */
const logged = { deleteContainer: 20, createSession: -10, error: -1 } as const
const digestBytes = 12

export function zxidOf(record: Buffer): bigint {
  return record.readBigInt64BE(12)
}

/** @throws MalformedError */
export function decodeTransaction(record: Buffer): Transaction {
  const input = new JuteReader(record)
  const [session, , zxid, time] = [input.long(), input.int(), input.long(), input.long()]
  const [type, bodyBytes] = [input.int(), input.rest.length]
  const all = readChanges(input, type, session)
  // A refused multi is logged too, with the steps before the error as they were.
  const isRefused = all.some((step) => step.type === 'error')
  const changes = isRefused ? [] : all.filter((step): step is Change => step.type !== 'check')
  const steps = type === opcodes.close ? [] : all.filter((step) => 'path' in step)
  const requestBytes = bodyBytes - input.rest.length + unloggedBytes(type, steps, session)
  const digest = input.isAtEnd ? undefined : readDigest(input)
  if (!input.isAtEnd) throw new MalformedError('it has unknown fields')
  return { zxid, time, changes, steps, requestBytes, digest }
}

/** A request also has a header, a flag for each step and a delete's version, but no flag `ephemeral`. */
function unloggedBytes(type: number, steps: readonly Step[], session: bigint): number {
  let bytes = type === opcodes.multi ? 13 + steps.length : 8
  for (const step of steps) {
    if (step.type === 'delete') bytes += 4
    if (step.type === 'create' && (step.owner === 0n || step.owner === session)) bytes--
  }
  return bytes
}

function readChanges(input: JuteReader, type: number, session: bigint): Step[] {
  switch (type) {
    case opcodes.create:
    case opcodes.create2:
    case opcodes.createContainer:
    case opcodes.createTtl:
      return [readCreate(input, type, session)]
    case opcodes.delete:
    case logged.deleteContainer:
      return [{ type: 'delete', path: input.text() }]
    case opcodes.setData:
    case opcodes.reconfig:
      return [{ type: 'set', path: input.text(), data: readData(input), version: input.int() }]
    case opcodes.setAcl:
      return [{ type: 'set-acl', path: input.text(), acl: readAcl(input), version: input.int() }]
    case opcodes.multi:
      return readMulti(input, session)
    case opcodes.close:
      return readClose(input, session)
    case opcodes.check: {
      const [path] = [input.text(), input.int()]
      return [{ type: 'check', path }]
    }
    case logged.createSession:
      input.int()
      return [{ type: 'open-session', session }]
    case logged.error:
      input.int()
      return [{ type: 'error', path: '' }]
    default:
      throw new MalformedError(`its type ${type} is not one of ZooKeeper 3.4 to 3.9`)
  }
}

function readCreate(input: JuteReader, type: number, session: bigint): Change {
  const node = { type: 'create', path: input.text(), data: readData(input) } as const
  const acl = readAcl(input)
  const isEphemeral = (type === opcodes.create || type === opcodes.create2) && input.bool()
  const parentSequence = input.int()
  let owner = isEphemeral ? session : 0n
  if (type === opcodes.createContainer) owner = containerOwner
  if (type === opcodes.createTtl) owner = ttlOwner(input.long())
  return { ...node, acl, owner, parentSequence }
}

function readMulti(input: JuteReader, session: bigint): Step[] {
  const steps = input.list(() => ({ type: input.int(), body: input.buffer() ?? new Uint8Array() }))
  return steps.flatMap(({ type, body }) => readChanges(new JuteReader(body), type, session))
}

/** From 3.6 the record lists the session's nodes, unless `closeSessionTxn.enabled` is false. */
function readClose(input: JuteReader, session: bigint): Change[] {
  // Twelve bytes are a digest, which begins with its version, or a list of one short path.
  const isDigest = input.rest.length === digestBytes && new JuteReader(input.rest).int() !== 1
  const paths = input.isAtEnd || isDigest ? [] : input.list(() => input.text())
  const deletions = paths.map((path) => ({ type: 'delete', path }) as const)
  return [...deletions, { type: 'close-session', session }]
}
