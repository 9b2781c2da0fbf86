/** What an import reads from an ensemble, whether over the network or from its files. */
import type { Limits } from '@quorate/replicated-state'
import type { JuteReader } from '@quorate/zookeeper'

export interface AclEntry {
  readonly rights: number
  readonly scheme: string
  readonly id: string
}

/** A node as ZooKeeper stores it. */
export interface SourceNode {
  /** Undefined is ZooKeeper's null. */
  data: Uint8Array | undefined
  acl: readonly AclEntry[]
  czxid: bigint
  mzxid: bigint
  pzxid: bigint
  ctime: bigint
  mtime: bigint
  version: number
  aversion: number
  /** The stored cversion: the number of children ever created, which names the next sequential child. */
  sequence: number
  /** The session of an ephemeral node. In files, it also marks containers and holds a time to live. */
  owner: bigint
}

export interface Source {
  /** By path, with the root. */
  readonly nodes: ReadonlyMap<string, SourceNode>
  /** The only part to import. Its ancestors are among the nodes too. @default '/' */
  readonly subtree?: string
  /** Whether containers and TTL nodes look like persistent nodes. @default false */
  readonly hidesKinds?: boolean
  /** Holds the id of each session that owns a node. Such an id can look like a time to live. */
  readonly sessions: ReadonlySet<bigint>
  /** The zxid of the last transaction that the nodes include. */
  readonly zxid: bigint
  /** What the operator must know about this copy. */
  readonly warnings: readonly string[]
  /** The logged requests. A running ensemble shows none. */
  readonly requests?: { warnings: (limits: Limits) => string[] }
  /** Looks at the source again, and names a node or file that has changed since it was read. */
  readonly findChange: () => Promise<string | undefined>
}

export interface Reading {
  readonly signal: AbortSignal
  readonly progress: (what: string, done: number, total: number, unit: string) => void
}

export const openAcl: readonly AclEntry[] = [{ rights: 31, scheme: 'world', id: 'anyone' }]

export function readAcl(input: JuteReader): AclEntry[] {
  return input.list(() => ({ rights: input.int(), scheme: input.text(), id: input.text() }))
}

/** Copies the data, so that it does not keep a whole file in memory. */
export function readData(input: JuteReader): Uint8Array | undefined {
  const view = input.buffer()
  return view && new Uint8Array(view)
}

export function parentOf(path: string): string {
  return path.slice(0, path.lastIndexOf('/')) || '/'
}

/** Whether the path is `/zookeeper` or below it, where ZooKeeper keeps its quotas and its server list. */
export function isReserved(path: string): boolean {
  return path === '/zookeeper' || path.startsWith('/zookeeper/')
}

/** Writes a zxid as ZooKeeper's logs and `srvr` do. */
export function shownZxid(zxid: bigint): string {
  return `0x${zxid.toString(16)}`
}
