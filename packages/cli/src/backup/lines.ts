/** Converts a key, node or queue to and from its lines in a backup. The fields of `node` have ZooKeeper's names. */
import {
  type AclEntry,
  openAcl,
  type SavedItem,
  type SavedQueue,
  type SavedRecord,
} from '@quorate/replicated-state'
import type { SavedKey } from './contents.ts'

type Fields = Record<string, unknown>

export function lineOf({ path, value, version, isContainer, ttlMs, record }: SavedKey): string {
  return JSON.stringify({
    path,
    value: Buffer.from(value).toString('base64'),
    version,
    isContainer: isContainer || undefined,
    ttlMs,
    node: record && fieldsOf(record),
  })
}

/** JSON's numbers cannot hold 64 bits, so zxids are text. */
function fieldsOf(record: SavedRecord): Fields {
  return {
    czxid: `${record.zxids.created}`,
    mzxid: `${record.zxids.changed}`,
    pzxid: `${record.zxids.childrenChanged}`,
    ctime: record.createdAt,
    mtime: record.changedAt,
    version: record.dataChanges,
    aversion: record.aclChanges,
    sequence: record.childrenCreated,
    acl: record.acl.length === 0 ? undefined : record.acl,
    isNull: record.isNull || undefined,
    mode: record.lingers,
  }
}

/** A queue has a line of its own, and then one for each schedule and each item. */
export function* linesOfQueue({ path, isPaused, schedules, items }: SavedQueue): Generator<string> {
  const encoded = (one: Pick<SavedItem, 'value'>) => {
    const fields = { ...one, value: Buffer.from(one.value).toString('base64') }
    // Most fields of most items are 0 or false.
    const isStored = ([name, field]: [string, unknown]) => defaults[name] !== field
    return Object.fromEntries(Object.entries(fields).filter(isStored))
  }
  yield JSON.stringify({ queue: path, isPaused })
  for (const schedule of schedules) yield JSON.stringify({ schedule: encoded(schedule) })
  for (const item of items) yield JSON.stringify({ item: encoded(item) })
}

const defaults: Fields = {
  ...{ priority: 0, attempts: 0, takes: 0, crashes: 0, ifExists: 'fail' },
  ...{ isDelayed: false, isFailed: false, isIdGenerated: false },
}

/** Adds a line of `linesOfQueue` to the queues. Returns false if it is none. */
export function addToQueues(queues: SavedQueue[], fields: Fields): boolean {
  const { queue: path, isPaused, schedule, item } = fields
  if (typeof path === 'string')
    return queues.push({ path, isPaused: isPaused === true, schedules: [], items: [] }) > 0
  const stored: Fields = { ...((schedule ?? item) as object) }
  const list = queues.at(-1)?.[schedule ? 'schedules' : 'items'] as unknown[] | undefined
  const isComplete = schedule ? typeof stored.rule === 'string' : isCount(stored.time)
  if (list === undefined || !isComplete || typeof stored.value !== 'string') return false
  const value = Buffer.from(stored.value, 'base64')
  return list.push({ ...(schedule ? { priority: 0 } : defaults), ...stored, value }) > 0
}

export function isCount(value: unknown): value is number {
  return Number.isSafeInteger(value) && (value as number) >= 0
}

/** Returns undefined if the fields are not those of a key or node. */
export function keyOf(fields: Fields): SavedKey | undefined {
  const { path, value, version, isContainer, ttlMs, node } = fields
  if (typeof path !== 'string' || typeof value !== 'string') return undefined
  if (!(ttlMs === undefined || isCount(ttlMs))) return undefined
  const key = {
    path,
    value: Buffer.from(value, 'base64'),
    isContainer: isContainer === true,
    ttlMs,
  }
  if (version === undefined && node === undefined) return key
  if (!isCount(version)) return undefined
  if (node === undefined) return version > 0 ? { ...key, version } : undefined
  const record = recordOf({ ...node })
  return record && { ...key, version, record }
}

function recordOf(node: Fields): SavedRecord | undefined {
  const { czxid, mzxid, pzxid, ctime, mtime, version, aversion, sequence, mode } = node
  const { acl = openAcl } = node
  const isValid =
    isZxid(czxid) &&
    isZxid(mzxid) &&
    isZxid(pzxid) &&
    isCount(ctime) &&
    isCount(mtime) &&
    isCount(version) &&
    isCount(aversion) &&
    isCount(sequence) &&
    Array.isArray(acl) &&
    acl.every(isAclEntry) &&
    (mode === undefined || mode === 'container' || mode === 'ttl')
  if (!isValid) return undefined
  return {
    zxids: { created: BigInt(czxid), changed: BigInt(mzxid), childrenChanged: BigInt(pzxid) },
    createdAt: ctime,
    changedAt: mtime,
    dataChanges: version,
    aclChanges: aversion,
    childrenCreated: sequence,
    acl,
    isNull: node.isNull === true,
    lingers: mode,
  }
}

function isZxid(value: unknown): value is string {
  return typeof value === 'string' && /^\d{1,19}$/.test(value)
}

function isAclEntry(entry: unknown): entry is AclEntry {
  const { rights, scheme, id }: Fields = { ...(entry as object) }
  return Number.isInteger(rights) && typeof scheme === 'string' && typeof id === 'string'
}
