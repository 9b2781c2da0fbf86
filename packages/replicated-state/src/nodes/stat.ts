/** A node's counters, revisions and times. */

/** The zxids of a node's creation, its last change, and the last change of its children. */
export interface Zxids {
  readonly created: bigint
  readonly changed: bigint
  readonly childrenChanged: bigint
}

/** The fields that a node's record and its `NodeStat` share. */
export interface NodeHistory {
  /** The revisions of the node's creation, its last change, and the last change of its children. */
  readonly created: number
  readonly changed: number
  readonly childrenChanged: number
  /**
   * The original zxids of a restored node. ZooKeeper's clients see each in place of the revision of
   * the same name, until the node or its children change.
   */
  readonly zxids?: Partial<Zxids>
  /** Wall-clock times in milliseconds. They decide nothing. */
  readonly createdAt: number
  readonly changedAt: number
  readonly dataChanges: number
  readonly aclChanges: number
  /** How many children were ever created. It numbers sequential nodes. */
  readonly childrenCreated: number
}

/** Everything that ZooKeeper's Stat is derived from. */
export interface NodeStat extends NodeHistory {
  readonly children: number
  readonly dataBytes: number
  /** The handle of the session or lease that owns the key, or 0. */
  readonly owner: number
}
