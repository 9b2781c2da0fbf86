/** Decides what a restore must change, and refuses one that could not finish. */
import type { KeyValue } from '../../index.ts'
import { exitCodes, Failure } from '../failure.ts'
import { counted, shownBytes } from '../terminal/text.ts'
import type { Backup, SavedKey } from './format.ts'
import { isMarker, restoreMarker } from './markers.ts'
import { ancestorsOf, lastingKeys } from './selection.ts'

export interface Target {
  /** All keys of the cluster, each before the keys below it. */
  readonly keys: readonly KeyValue[]
  readonly maxStoreBytes: number
  /** Whether the user allows the loss of existing keys. */
  readonly mayReplace: boolean
}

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
export function planRestore(backup: Backup, { keys, maxStoreBytes, mayReplace }: Target): string[] {
  const existing = lastingKeys(keys)
  const marker = keys.find(({ path }) => path === restoreMarker)
  const isResumed = marker !== undefined && Buffer.from(marker.value).toString() === backup.sha256
  const saved = new Map(backup.keys.map((key) => [key.path, key]))
  const isKept = ({ path, isContainer, ttlMs }: KeyValue) => {
    const key = saved.get(path)
    return key !== undefined && key.isContainer === isContainer && key.ttlMs === ttlMs
  }
  const isRestored = (key: KeyValue) =>
    isKept(key) && Buffer.compare(key.value, (saved.get(key.path) as SavedKey).value) === 0
  // The application may have written since the restore was interrupted.
  const foreign = isResumed ? existing.filter((key) => !isRestored(key)) : existing
  if (foreign.length > 0 && !mayReplace) {
    const noun = isResumed ? 'other key' : 'key'
    const found = `${counted(foreign.length, noun)}, such as ${foreign[0]?.path}`
    throw refusal(`the cluster already has ${found}; to replace all keys, pass --replace`)
  }
  const ephemeral = keys.filter(({ owner, path }) => owner !== undefined && !isMarker(path))
  const owned = new Set(ephemeral.map(({ path }) => path))
  for (const { path } of backup.keys) {
    const obstacle = [path, ...ancestorsOf(path)].find((one) => owned.has(one))
    if (obstacle === undefined) continue
    throw refusal(`the ephemeral key ${obstacle} is in the way of ${path}; stop its owner first`)
  }
  const bytes = storeBytesOf([...backup.keys, ...ephemeral]) + markerBytes
  if (bytes > maxStoreBytes) {
    const sizes = `${shownBytes(bytes)}, and the cluster's limit is ${shownBytes(maxStoreBytes)}`
    throw refusal(`the keys need ${sizes}; raise storeBytes with \`quorate reconfigure\``)
  }
  return existing
    .filter((key) => !isKept(key))
    .map(({ path }) => path)
    .reverse()
}

/** The space that the restore's own keys take. */
const markerBytes = 1_600

/** Counts as "Store size" in docs/reference/api.md does. */
export function storeBytesOf(keys: readonly Pick<SavedKey, 'path' | 'value'>[]): number {
  const nodes = new Set<string>()
  let bytes = 0
  for (const { path, value } of keys) {
    bytes += value.length + 256
    for (const node of [path, ...ancestorsOf(path)]) nodes.add(node)
  }
  for (const node of nodes) bytes += 2 * node.length + 256
  return bytes
}
