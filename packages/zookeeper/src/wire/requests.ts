/** Decodes what clients send; `zookeeper.jute` has the records. Bad bytes throw `MalformedError`. */
import type { AclEntry } from '@quorate/replicated-state'
import { errors, opcodes } from './codes.ts'
import { JuteReader, MalformedError } from './jute.ts'

export interface Handshake {
  readonly lastZxid: bigint
  readonly timeoutMs: number
  /** 0 asks for a new session. */
  readonly sessionId: bigint
  readonly password: Uint8Array
  /** Whether the client sent the read-only flag, and so expects one in the reply. */
  readonly knowsReadOnly: boolean
}

/** Undefined data is ZooKeeper's null. */
export type Change =
  | {
      readonly type: 'create'
      readonly opcode: number
      readonly path: string
      readonly data: Uint8Array | undefined
      readonly acl: readonly AclEntry[]
      readonly mode: number
      /** -1 if the request has none. */
      readonly ttlMs: number
    }
  | { readonly type: 'delete' | 'check'; readonly path: string; readonly version: number }
  | {
      readonly type: 'setData'
      readonly path: string
      readonly data: Uint8Array | undefined
      readonly version: number
    }
  | {
      readonly type: 'setAcl'
      readonly path: string
      readonly acl: readonly AclEntry[]
      readonly version: number
    }

export interface NodeRead {
  readonly type: 'exists' | 'getData' | 'getChildren' | 'getChildren2'
  readonly path: string
  readonly watch: boolean
}

export interface SetWatches {
  readonly type: 'setWatches'
  readonly zxid: bigint
  readonly data: readonly string[]
  readonly exists: readonly string[]
  readonly children: readonly string[]
  readonly persistent: readonly string[]
  readonly recursive: readonly string[]
}

/** A request that the local replica answers. */
export type Query =
  | NodeRead
  | SetWatches
  | { readonly type: 'multiRead'; readonly reads: readonly NodeRead[] }
  | { readonly type: 'getAcl' | 'getEphemerals' | 'getAllChildrenNumber'; readonly path: string }
  | {
      readonly type: 'addWatch' | 'checkWatches' | 'removeWatches'
      readonly path: string
      readonly mode: number
    }
  | { readonly type: 'whoAmI' }

export interface Write {
  readonly type: 'write'
  readonly isMulti: boolean
  readonly changes: readonly Change[]
}

export type Request =
  | Query
  | Write
  | { readonly type: 'sync'; readonly path: string }
  | { readonly type: 'ping' }
  | { readonly type: 'close' }
  | { readonly type: 'auth'; readonly scheme: string; readonly credential: Uint8Array }
  /** With `isFinal`, the connection closes after the error. */
  | { readonly type: 'unsupported'; readonly error: number; readonly isFinal: boolean }

const noBytes = new Uint8Array(0)

export function decodeHandshake(frame: Uint8Array): Handshake {
  const reader = new JuteReader(frame)
  if (reader.int() !== 0) throw new MalformedError('the protocol version is unknown')
  return {
    lastZxid: reader.long(),
    timeoutMs: reader.int(),
    sessionId: reader.long(),
    password: reader.buffer() ?? noBytes,
    knowsReadOnly: !reader.isAtEnd,
  }
}

export function decodeRequest(frame: Uint8Array): { xid: number; request: Request } {
  const reader = new JuteReader(frame)
  const xid = reader.int()
  const opcode = reader.int()
  const change = readChange(opcode, reader)
  if (change !== undefined) {
    return { xid, request: { type: 'write', isMulti: false, changes: [change] } }
  }
  return { xid, request: readNodeRead(opcode, reader) ?? readOther(opcode, reader) }
}

function readChange(opcode: number, reader: JuteReader): Change | undefined {
  switch (opcode) {
    case opcodes.create:
    case opcodes.create2:
    case opcodes.createContainer:
    case opcodes.createTtl:
      return {
        type: 'create',
        opcode,
        path: reader.text(),
        data: reader.buffer(),
        acl: readAcl(reader),
        mode: reader.int(),
        ttlMs: opcode === opcodes.createTtl ? Number(reader.long()) : -1,
      }
    case opcodes.delete:
      return { type: 'delete', path: reader.text(), version: reader.int() }
    case opcodes.check:
      return { type: 'check', path: reader.text(), version: reader.int() }
    case opcodes.setData:
      return { type: 'setData', path: reader.text(), data: reader.buffer(), version: reader.int() }
    case opcodes.setAcl:
      return { type: 'setAcl', path: reader.text(), acl: readAcl(reader), version: reader.int() }
    default:
      return undefined
  }
}

function readAcl(reader: JuteReader): AclEntry[] {
  return reader.list(() => ({
    rights: reader.int() >>> 0,
    scheme: reader.text(),
    id: reader.text(),
  }))
}

const nodeReads = new Map<number, NodeRead['type']>([
  [opcodes.exists, 'exists'],
  [opcodes.getData, 'getData'],
  [opcodes.getChildren, 'getChildren'],
  [opcodes.getChildren2, 'getChildren2'],
])

function readNodeRead(opcode: number, reader: JuteReader): NodeRead | undefined {
  const type = nodeReads.get(opcode)
  return type && { type, path: reader.text(), watch: reader.bool() }
}

function readOther(opcode: number, reader: JuteReader): Request {
  switch (opcode) {
    case opcodes.ping:
      return { type: 'ping' }
    case opcodes.close:
      return { type: 'close' }
    case opcodes.whoAmI:
      return { type: 'whoAmI' }
    case opcodes.sync:
      return { type: 'sync', path: reader.text() }
    case opcodes.getAcl:
      return { type: 'getAcl', path: reader.text() }
    case opcodes.getEphemerals:
      return { type: 'getEphemerals', path: reader.text() }
    case opcodes.getAllChildrenNumber:
      return { type: 'getAllChildrenNumber', path: reader.text() }
    case opcodes.addWatch:
      return { type: 'addWatch', path: reader.text(), mode: reader.int() }
    case opcodes.checkWatches:
      return { type: 'checkWatches', path: reader.text(), mode: reader.int() }
    case opcodes.removeWatches:
      return { type: 'removeWatches', path: reader.text(), mode: reader.int() }
    case opcodes.multi: {
      const read = (type: number) =>
        type === opcodes.setAcl ? undefined : readChange(type, reader)
      return { type: 'write', isMulti: true, changes: readSteps(reader, read) }
    }
    case opcodes.multiRead: {
      const isRead = (type: number) => type === opcodes.getData || type === opcodes.getChildren
      const read = (type: number) => (isRead(type) ? readNodeRead(type, reader) : undefined)
      return { type: 'multiRead', reads: readSteps(reader, read) }
    }
    case opcodes.setWatches:
    case opcodes.setWatches2:
      return readSetWatches(reader, opcode === opcodes.setWatches2)
    case opcodes.auth:
      reader.int()
      return { type: 'auth', scheme: reader.text(), credential: reader.buffer() ?? noBytes }
    case opcodes.sasl:
      return { type: 'unsupported', error: errors.authFailed, isFinal: true }
    case opcodes.reconfig:
      return { type: 'unsupported', error: errors.reconfigDisabled, isFinal: false }
    default:
      return { type: 'unsupported', error: errors.unimplemented, isFinal: true }
  }
}

/** Each step stands behind its type, a flag that ends the list, and an unused error. */
function readSteps<T>(reader: JuteReader, read: (type: number) => T | undefined): T[] {
  const steps: T[] = []
  for (;;) {
    const [type, isDone] = [reader.int(), reader.bool(), reader.int()]
    if (isDone) return steps
    const step = read(type)
    if (step === undefined) throw new MalformedError('a multi has a step of another kind')
    steps.push(step)
  }
}

function readSetWatches(reader: JuteReader, hasPersistent: boolean): SetWatches {
  const paths = () => reader.list(() => reader.text())
  return {
    type: 'setWatches',
    zxid: reader.long(),
    data: paths(),
    exists: paths(),
    children: paths(),
    persistent: hasPersistent ? paths() : [],
    recursive: hasPersistent ? paths() : [],
  }
}
