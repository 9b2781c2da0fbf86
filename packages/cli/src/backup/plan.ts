/** Decides what a restore must change, and refuses one that could not finish. */

import type { KeyValue } from '@quorate/peer'
import { bytesOfRecord, openAcl, rootPath, type Sliced } from '@quorate/replicated-state'
import { exitCodes, Failure } from '../failure.ts'
import { counted, shownBytes } from '../terminal/text.ts'
import type { Contents, SavedKey } from './contents.ts'
import type { Backup } from './format.ts'
import { isMarker, isReceipt, markerValue, restoreMarker, subtreeOfMarker } from './markers.ts'
import { describeReplacement } from './replacement.ts'
import { isWithin } from './scope.ts'
import { lastingKeys, nodePathsOf, storeBytesOf } from './selection.ts'
import { byPath, filtered } from './turns.ts'

export interface Target {
  /** All keys of the cluster, each before the keys below it. */
  readonly keys: readonly KeyValue[]
  readonly maxStoreBytes: number
  /** Whether the user allows the loss of existing keys. */
  readonly mayReplace: boolean
  /** Whether the keys of running recipes stay, and the saved ones join them. @default false */
  readonly merges?: boolean
  /** Whether the cluster will keep a record for each node. @default false */
  readonly hasRecords?: boolean
  /** The only part to check and replace. @default '/' */
  readonly subtree?: string
  /** The size of the keys outside that part. @default 0 */
  readonly keptBytes?: number
  /** The size of all queues afterwards. @default 0 */
  readonly queueBytes?: number
}

type Scoped = Pick<Target, 'keys' | 'subtree'>

export function refusal(problem: string): Failure {
  return new Failure(exitCodes.refused, `${problem}; nothing has changed`)
}

/**
 * Returns the paths to delete before the backup's keys are written, the deepest first: the keys
 * that the backup lacks, and those of another kind, which a write cannot change. Ephemeral keys
 * belong to running peers and stay.
 *
 * @throws Failure
 */
export function* planRestore(backup: Omit<Backup, 'header'>, target: Target): Sliced<string[]> {
  const { keys, maxStoreBytes, mayReplace, subtree = rootPath } = target
  const marker = markerOf(keys)
  const unfinished = subtreeOfMarker(marker ?? '')
  // This restore would take over the marker, and delete it at its end.
  if (marker !== undefined && !isWithin(unfinished, subtree)) {
    throw refusal(
      `a restore or import of ${unfinished} is unfinished; finish it, or delete ${restoreMarker} to accept its keys as they are`,
    )
  }
  const { existing, isKept, isRestored } = yield* compare(backup, target)
  const isResumed = marker === markerValue(backup.sha256, subtree)
  // The application may have written since the restore was interrupted.
  const isForeign = (key: KeyValue) =>
    !staysIn(target, key) && !isReceipt(key.path) && !(isResumed && isRestored(key))
  const foreign = mayReplace ? [] : yield* filtered(existing, isForeign)
  if (foreign.length > 0) {
    const found = `${counted(foreign.length, isResumed ? 'other key' : 'key')}, such as ${foreign[0]?.path}`
    const place = subtree === rootPath ? '' : ` in ${subtree}`
    const loss = yield* replacementOf(backup, target)
    throw refusal(
      `the cluster already has ${found}; to replace all keys${place}, pass --replace${loss === undefined ? '' : `, which would ${loss}`}`,
    )
  }
  const ephemeral = ephemeralKeys(keys)
  const paths = yield* nodePathsOf(ephemeral.length === 0 ? [] : backup.keys)
  const obstacle = ephemeral.find(({ path }) => paths.has(path))?.path
  if (obstacle !== undefined) {
    const blocked = backup.keys.find(({ path }) => `${path}/`.startsWith(`${obstacle}/`))?.path
    throw refusal(`the ephemeral key ${obstacle} is in the way of ${blocked}; stop its owner first`)
  }
  const bytes = yield* neededBytes(backup, target)
  if (bytes > maxStoreBytes) {
    const sizes = `${shownBytes(bytes)}, and the cluster's limit is ${shownBytes(maxStoreBytes)}`
    throw refusal(`the keys need ${sizes}; raise storeBytes with \`quorate reconfigure\``)
  }
  const isObsolete = (key: KeyValue) =>
    !(mayReplace ? isKept(key) : isRestored(key) || staysIn(target, key))
  const obsolete = yield* filtered(existing, isObsolete)
  return obsolete.map(({ path }) => path).reverse()
}

function staysIn({ merges, subtree = rootPath }: Target, { path, owner }: KeyValue): boolean {
  return (
    merges === true && owner === undefined && isOfRunningRecipe(path) && isWithin(path, subtree)
  )
}

/** Whether the key belongs to a recipe that writes it by itself, also during a restore. */
export function isOfRunningRecipe(path: string): boolean {
  return /^\/recipes\/(?:escaped\/)?(?:queues|schedules|schedule-runs|rate-limiters)\//.test(path)
}

/** Says which of the cluster's keys the restore loses; undefined if it loses none. */
export function* replacementOf(backup: Contents, target: Scoped): Sliced<string | undefined> {
  const { existing, saved, isRestored } = yield* compare(backup, target)
  const [deleted, overwritten]: [string[], string[]] = [[], []]
  for (const key of existing) {
    const { path } = key
    if (!isReceipt(path) && !isRestored(key)) (saved.has(path) ? overwritten : deleted).push(path)
    yield 1
  }
  return yield* describeReplacement({ deleted, overwritten }, target.subtree ?? rootPath)
}

interface Compared {
  /** The cluster's keys that the restore may replace. */
  readonly existing: readonly KeyValue[]
  readonly saved: ReadonlyMap<string, SavedKey>
  /** Whether the backup has this key, and of the same kind. */
  readonly isKept: (key: KeyValue) => boolean
  /** Whether it has the same value too. */
  readonly isRestored: (key: KeyValue) => boolean
}

function* compare(backup: Contents, { keys, subtree = rootPath }: Scoped): Sliced<Compared> {
  const existing = yield* lastingKeys(yield* filtered(keys, ({ path }) => isWithin(path, subtree)))
  const saved = yield* byPath(backup.keys)
  const isKept = ({ path, isContainer, ttlMs }: KeyValue) => {
    const key = saved.get(path)
    return key !== undefined && key.isContainer === isContainer && key.ttlMs === ttlMs
  }
  const isRestored = (key: KeyValue) =>
    isKept(key) && Buffer.compare(key.value, (saved.get(key.path) as SavedKey).value) === 0
  return { existing, saved, isKept, isRestored }
}

function markerOf(keys: readonly KeyValue[]): string | undefined {
  const marker = keys.find(({ path }) => path === restoreMarker)
  return marker && Buffer.from(marker.value).toString()
}

/** The space that the restore's own keys take. */
const markerBytes = 1_600
/** Those keys, their parent and the root. */
const markerNodes = 4

function ephemeralKeys(keys: readonly KeyValue[]): KeyValue[] {
  return keys.filter(({ owner, path }) => owner !== undefined && !isMarker(path))
}

/** The size of the store just before the restore ends. */
export function* neededBytes({ keys, parents = [] }: Contents, target: Target): Sliced<number> {
  const saved = yield* byPath(target.merges === true ? keys : [])
  const isExtra = (key: KeyValue) => {
    if (!staysIn(target, key)) return false
    const same = saved.get(key.path)
    return same === undefined || Buffer.compare(same.value, key.value) !== 0
  }
  const all = [keys, ephemeralKeys(target.keys), yield* filtered(target.keys, isExtra)].flat()
  const { subtree = rootPath, keptBytes = 0, queueBytes = 0 } = target
  const otherBytes =
    keptBytes + queueBytes + markerBytes + Buffer.byteLength(markerValue('', subtree))
  if (target.hasRecords !== true) return (yield* storeBytesOf(all)) + otherBytes
  const plainBytes = bytesOfRecord({ acl: openAcl })
  let bytes = (yield* storeBytesOf(all, plainBytes)) + otherBytes + markerNodes * plainBytes
  for (const { path, value, record } of [keys, parents].flat()) {
    if (record !== undefined) bytes += bytesOfRecord(record) - plainBytes
    if (path === rootPath) bytes += value.length
    yield 1
  }
  return bytes
}
