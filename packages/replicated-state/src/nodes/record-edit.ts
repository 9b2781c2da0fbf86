/**
 * The changes that one edit makes to the node records, and the events that they cause. Each method
 * runs just before the tree changes. Nothing is stored until `commit`, so there is nothing to undo.
 */
import { equals } from 'uint8arrays/equals'
import { childOf, parentOf, rootPath } from '../kv/paths.ts'
import type { Sliced } from '../kv/sliced.ts'
import type { Tree } from '../kv/tree.ts'
import type { Acl } from './acl.ts'
import { bytesOfRecord, type NodeRecord, type NodeRecords, newRecord } from './records.ts'
import type { Zxids } from './stat.ts'
import type { SavedRecord, WholeNode } from './whole-nodes.ts'

/** A change as ZooKeeper reports it. Unlike a `Change`, it covers implicit parents too. */
export interface NodeEvent {
  readonly type: 'created' | 'deleted' | 'changed' | 'children-changed'
  readonly path: string
  /** Only a client that may read the node is sent the event. */
  readonly acl: Acl
}

export class RecordEdit {
  readonly events: NodeEvent[] = []
  readonly #tree: Tree
  readonly #records: NodeRecords
  readonly #revision: number
  readonly #wallMs: number
  readonly #changed = new Map<string, NodeRecord | undefined>()
  /** The saved records of the nodes that a restore is about to create. */
  #expected: Map<string, SavedRecord> | undefined
  #hidesDeletions = false

  constructor(tree: Tree, records: NodeRecords, wallMs: number) {
    this.#tree = tree
    this.#records = records
    this.#revision = tree.revision + 1
    this.#wallMs = wallMs
  }

  /** How much `commit` would add to the size of the records. */
  get addedBytes(): number {
    let bytes = 0
    for (const [path, record] of this.#changed) {
      bytes += bytesOfRecord(record) - bytesOfRecord(this.#records.stored(path))
    }
    return bytes
  }

  /** The record of a node that exists, with the changes so far. */
  of(path: string): NodeRecord {
    return this.#changed.get(path) ?? this.#records.of(path)
  }

  replace(record: NodeRecord): void {
    this.#changed.set(record.path, record)
  }

  /** Adds the attributes that only strict steps have to the node that was just created. */
  complete(path: string, fields: Pick<NodeRecord, 'acl' | 'isNull' | 'lingers'>): void {
    const acl = this.#records.shared(fields.acl)
    this.replace({ ...this.of(path), ...fields, acl })
    // The node's own event comes just before its parent's.
    this.events[this.events.length - 2] = { type: 'created', path, acl }
  }

  /** Gives a node this record when it is created, whether as a key or as an implicit parent. */
  expect(path: string, saved: SavedRecord): void {
    this.#expected ??= new Map()
    this.#expected.set(path, saved)
  }

  /** Gives a node that exists this record. */
  overwrite({ path, value }: WholeNode, saved: SavedRecord): void {
    if (path === rootPath) this.#restoreRootData(saved.isNull ? undefined : value)
    const present = this.of(path)
    // A lower number would put a new waiter ahead of the client that holds a lock.
    const keepsCounter = saved.childrenCreated < present.childrenCreated && this.#hasWaiter(path)
    const { childrenCreated } = keepsCounter ? present : saved
    this.replace({ ...this.#restored(present, saved), childrenCreated })
  }

  /** The node must exist. */
  raiseCounter(path: string, childrenCreated: number): void {
    const record = this.of(path)
    if (record.childrenCreated < childrenCreated) this.replace({ ...record, childrenCreated })
  }

  /** From now on, a deletion leaves a restored parent its original zxid. */
  hideDeletions(): void {
    this.#hidesDeletions = true
  }

  #restoreRootData(data: Uint8Array | undefined): void {
    const present = this.of(rootPath).data
    const isSame = data && present ? equals(data, present) : data === present
    if (!isSame) this.setRootData(data)
  }

  /** Whether the node has a numbered ephemeral child. */
  #hasWaiter(path: string): boolean {
    const isOwned = (name: string) => this.#tree.get(childOf(path, name))?.owner !== undefined
    return this.#tree.children(path).some((name) => /\d{10}$/.test(name) && isOwned(name))
  }

  #restored(record: NodeRecord, saved: SavedRecord): NodeRecord {
    return { ...record, ...saved, acl: this.#records.shared(saved.acl) }
  }

  beforePut(path: string): void {
    if (this.#records.exists(path)) this.#onChanged(this.of(path))
    else this.#onCreated(path)
  }

  /** Undefined is ZooKeeper's null. */
  setRootData(data: Uint8Array | undefined): void {
    // The given bytes may be a view into a whole network frame.
    this.#onChanged({ ...this.of(rootPath), data: data && new Uint8Array(data) })
  }

  /** A key with children stays as an implicit parent, which has no data. */
  beforeRemove(path: string): void {
    if (this.#tree.hasChildren(path)) this.#onChanged({ ...this.of(path), lingers: undefined })
    else this.#onDeletedWithParents(path)
  }

  *beforeRemoveAll(path: string): Sliced<void> {
    yield* this.#onChildrenDeleted(path)
    this.#onDeletedWithParents(path)
  }

  commit(): void {
    for (const [path, record] of this.#changed) this.#records.set(path, record)
  }

  #onCreated(path: string): void {
    const above = parentOf(path)
    if (!this.#records.exists(above)) this.#onCreated(above)
    const record = newRecord(path, this.#revision, this.#wallMs)
    const saved = this.#expected?.get(path)
    this.#note('created', saved === undefined ? record : this.#restored(record, saved))
    const parent = this.of(above)
    const childrenChanged = this.#revision
    // The saved record of a parent already counts its saved children.
    if (saved !== undefined && parent.zxids?.childrenChanged !== undefined) {
      return this.#note('children-changed', { ...parent, childrenChanged })
    }
    const childrenCreated = parent.childrenCreated + 1
    const changed = withoutZxid(parent, 'childrenChanged')
    this.#note('children-changed', { ...changed, childrenCreated, childrenChanged })
  }

  #onChanged(record: NodeRecord): void {
    this.#note('changed', {
      ...withoutZxid(record, 'changed'),
      changed: this.#revision,
      changedAt: this.#wallMs,
      dataChanges: record.dataChanges + 1,
      isNull: false,
    })
  }

  *#onChildrenDeleted(path: string): Sliced<void> {
    for (const name of this.#tree.children(path)) {
      const child = childOf(path, name)
      if (this.#tree.hasChildren(child)) yield* this.#onChildrenDeleted(child)
      this.#onDeleted(child)
      yield 1
    }
  }

  /** An implicit parent goes with its last child. */
  #onDeletedWithParents(path: string): void {
    this.#onDeleted(path)
    const above = parentOf(path)
    if (above === rootPath || this.#tree.has(above) || this.#tree.countChildren(above) > 1) return
    this.#onDeletedWithParents(above)
  }

  #onDeleted(path: string): void {
    this.events.push({ type: 'deleted', path, acl: this.of(path).acl })
    this.#changed.set(path, undefined)
    const parent = this.of(parentOf(path))
    const changed = this.#hidesDeletions ? parent : withoutZxid(parent, 'childrenChanged')
    this.#note('children-changed', { ...changed, childrenChanged: this.#revision })
  }

  #note(type: NodeEvent['type'], record: NodeRecord): void {
    this.replace(record)
    this.events.push({ type, path: record.path, acl: record.acl })
  }
}

/** Drops an original zxid of a restored node, so that clients see the revision that replaces it. */
function withoutZxid(record: NodeRecord, name: keyof Zxids): NodeRecord {
  if (record.zxids?.[name] === undefined) return record
  const { [name]: _dropped, ...zxids } = record.zxids
  return { ...record, zxids }
}
