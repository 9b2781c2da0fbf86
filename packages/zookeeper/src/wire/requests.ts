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

/** A request that the local copy answers. */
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
  | { readonly type: 'sasl'; readonly token: Uint8Array }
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

type OpcodeName = keyof typeof opcodes

const names = new Map<number, OpcodeName>(
  Object.entries(opcodes).map(([name, opcode]) => [opcode, name as OpcodeName]),
)

export function decodeRequest(frame: Uint8Array): { xid: number; request: Request } {
  const reader = new JuteReader(frame)
  const xid = reader.int()
  const type = names.get(reader.int())
  const change = readChange(type, reader)
  if (change === undefined) return { xid, request: readOther(type, reader) }
  return { xid, request: { type: 'write', isMulti: false, changes: [change] } }
}

function readChange(type: OpcodeName | undefined, reader: JuteReader): Change | undefined {
  switch (type) {
    case 'create':
    case 'create2':
    case 'createContainer':
    case 'createTtl':
      return {
        type: 'create',
        opcode: opcodes[type],
        path: reader.text(),
        data: reader.buffer(),
        acl: readAcl(reader),
        mode: reader.int(),
        ttlMs: type === 'createTtl' ? Number(reader.long()) : -1,
      }
    case 'delete':
    case 'check':
      return { type, path: reader.text(), version: reader.int() }
    case 'setData':
      return { type, path: reader.text(), data: reader.buffer(), version: reader.int() }
    case 'setAcl':
      return { type, path: reader.text(), acl: readAcl(reader), version: reader.int() }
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

function readNodeRead(type: NodeRead['type'], reader: JuteReader): NodeRead {
  return { type, path: reader.text(), watch: reader.bool() }
}

function readOther(type: OpcodeName | undefined, reader: JuteReader): Request {
  switch (type) {
    case 'exists':
    case 'getData':
    case 'getChildren':
    case 'getChildren2':
      return readNodeRead(type, reader)
    case 'ping':
    case 'close':
    case 'whoAmI':
      return { type }
    case 'sync':
    case 'getAcl':
    case 'getEphemerals':
    case 'getAllChildrenNumber':
      return { type, path: reader.text() }
    case 'addWatch':
    case 'checkWatches':
    case 'removeWatches':
      return { type, path: reader.text(), mode: reader.int() }
    case 'multi': {
      const changes = readSteps(reader, (step) =>
        step === 'setAcl' ? undefined : readChange(step, reader),
      )
      return { type: 'write', isMulti: true, changes }
    }
    case 'multiRead': {
      const reads = readSteps(reader, (step) =>
        step === 'getData' || step === 'getChildren' ? readNodeRead(step, reader) : undefined,
      )
      return { type, reads }
    }
    case 'setWatches':
    case 'setWatches2':
      return readSetWatches(reader, type === 'setWatches2')
    case 'auth':
      reader.int()
      return { type, scheme: reader.text(), credential: reader.buffer() ?? noBytes }
    case 'sasl':
      return { type, token: (reader.isAtEnd ? undefined : reader.buffer()) ?? noBytes }
    case 'reconfig':
      return { type: 'unsupported', error: errors.reconfigDisabled, isFinal: false }
    default:
      return { type: 'unsupported', error: errors.unimplemented, isFinal: true }
  }
}

/** Each step stands behind its type, a flag that ends the list, and an unused error. */
function readSteps<T>(reader: JuteReader, read: (type?: OpcodeName) => T | undefined): T[] {
  const steps: T[] = []
  for (;;) {
    const [type, isDone] = [reader.int(), reader.bool(), reader.int()]
    if (isDone) return steps
    const step = read(names.get(type))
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
