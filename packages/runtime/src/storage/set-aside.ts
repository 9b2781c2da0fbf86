/**
 * Copies a store's contents to a storage directory of their own, under `set-aside`, before the peer
 * joins another cluster. The copy is written under a temporary name and renamed when it is durable,
 * so every other directory there is complete.
 *
 * The copy gets a new identity. With the peer's own, opening it would run one voter twice.
 */
import { readdir, rename, rm, statfs } from 'node:fs/promises'
import { join } from 'node:path'
import type { Storage, StorageRecord, Stored } from '@quorate/kernel'
import { syncDirectory } from './sync-file.ts'

export const folderName = 'set-aside'
const draftName = 'unfinished'

/** The copy is written in batches of about this size, so that the event loop keeps running. */
const batchBytes = 1_024 * 1_024

export interface SetAsideOptions {
  /** The peer's storage directory. */
  readonly directory: string
  /** The id of the cluster that the data belongs to. */
  readonly clusterId: string
  readonly stored: Stored
  /** Opens an empty directory as storage. */
  readonly open: (directory: string) => Promise<{ storage: Storage; close: () => Promise<void> }>
  readonly signal: AbortSignal
}

/** Resolves with the copy's path once it is durable. A failure leaves no partial copy. */
export async function setAside(options: SetAsideOptions): Promise<string> {
  const { directory, clusterId, stored } = options
  const folder = join(directory, folderName)
  const draft = join(folder, draftName)
  await removeUnfinishedCopy(directory)
  await requireSpace(directory, stored)
  try {
    await writeCopy(draft, options)
    const copy = join(folder, freeName(clusterId, await readdir(folder)))
    await rename(draft, copy)
    await syncDirectory(folder)
    await syncDirectory(directory)
    return copy
  } catch (error) {
    await removeUnfinishedCopy(directory).catch(() => {})
    throw error
  }
}

/** Removes what a crash left of a copy. The store is only cleared after the rename, so it has it all. */
export async function removeUnfinishedCopy(directory: string): Promise<void> {
  await rm(join(directory, folderName, draftName), { recursive: true, force: true })
}

/** The warning that says where a copy is. */
export function setAsideWarning(clusterId: string, copy: string): string {
  return (
    `this peer left the cluster ${printable(clusterId)} to join another one of the same name, and ` +
    `set its data aside in ${copy}; to read it, start a peer with that storage.directory and ` +
    'discovery: { lan: false }, and call recover() on it (see "Two clusters of one name" in ' +
    'docs/how-to/recover.md); delete that directory when you no longer need it'
  )
}

async function writeCopy(draft: string, { stored, open, signal }: SetAsideOptions): Promise<void> {
  const { storage, close } = await open(draft)
  try {
    for (const records of batchesOf(stored)) {
      signal.throwIfAborted()
      await new Promise<void>((resolve, reject) => {
        storage.write(records, (error) => (error === undefined ? resolve() : reject(error)))
      })
    }
  } finally {
    await close()
  }
}

function* batchesOf({ values, entries, firstIndex }: Stored): Generator<StorageRecord[]> {
  const records = [
    ...Array.from(values, ([name, bytes]) => ({ type: 'value', name, bytes }) as const),
    ...entries.map((bytes, i) => ({ type: 'entry', index: firstIndex + i, bytes }) as const),
  ]
  let batch: StorageRecord[] = [{ type: 'compact', upTo: firstIndex - 1 }]
  let size = 0
  for (const record of records) {
    if (size >= batchBytes) {
      yield batch
      batch = []
      size = 0
    }
    batch.push(record)
    size += record.bytes.length
  }
  yield batch
}

/** Fails early if the copy cannot fit. Otherwise each attempt would fill the disk for its other users. */
async function requireSpace(directory: string, { values, entries }: Stored): Promise<void> {
  const space = await statfs(directory).catch(() => undefined)
  // Some file systems report no size.
  if (space === undefined || space.blocks === 0) return
  let bytes = 0
  for (const each of [...values.values(), ...entries]) bytes += each.length
  if (space.bfree * space.bsize >= bytes) return
  const text = `a copy of its data needs ${Math.ceil(bytes / 2 ** 20)} MiB before it joins another cluster`
  throw Object.assign(new Error(text), { code: 'ENOSPC' })
}

/** The cluster's id and the number of this copy, which is above those of the existing ones. */
export function freeName(clusterId: string, taken: readonly string[]): string {
  const numbers = taken.map((name) => Number(/^(\d{1,9})-/.exec(name)?.[1] ?? 0))
  return `${Math.max(0, ...numbers) + 1}-${printable(clusterId)}`
}

/** An id may come from another peer, so it must not be able to name a path. */
export function printable(clusterId: string): string {
  return clusterId.replace(/[^0-9A-Za-z]/g, '_').slice(0, 64)
}
