/**
 * Opens a directory as a peer's storage. The directory must hold every acknowledged write, belong
 * to this cluster, be at its recorded location, and not be in use. If it is refused, nothing is
 * written and nothing is left open.
 */
import { randomBytes } from 'node:crypto'
import { rm } from 'node:fs/promises'
import { resolve } from 'node:path'
import type { PrivateKey } from '@libp2p/interface'
import { assert, type RejoinRequest, type Storage, type Stored } from '@quorate/kernel'
import { makeDirectory, placeOf } from './directory/directory.ts'
import { holdDirectory, type Release } from './directory/directory-lock.ts'
import {
  createHighWaterMark,
  draftHighWaterMark,
  HighWaterMark,
  type HighWaterMarkContent,
  highWaterMarkFileName,
  installHighWaterMark,
  readHighWaterMark,
} from './directory/high-water-mark.ts'
import { openHintFile } from './directory/hint-file.ts'
import { createStamp, readLocation, removeOldStamps } from './directory/location.ts'
import { lostFilesOf } from './directory/lost-files.ts'
import { DiskStorage } from './disk-storage.ts'
import {
  decodeIdentity,
  type Environment,
  encodeIdentity,
  type Identity,
  identityName,
  newIdentity,
  nextBoot,
} from './identity.ts'
import { loadDatabase } from './leveldb/database.ts'
import type { Loaded } from './load.ts'
import { beginMove, finishMove } from './move-aside.ts'
import { BatchBuilder } from './records/batch-builder.ts'
import { removeUnfinishedCopy, setAside, setAsideWarning } from './set-aside.ts'
import { isDamage, openError, rejoinWarning, storageError } from './storage-error.ts'
import { DiskStore } from './store.ts'

export interface DiskOptions {
  readonly directory: string
  readonly cluster: string
  /** Accept a directory that was copied or restored. @default false */
  readonly adopt?: boolean | undefined
  /** Receives the warnings that data was set aside, or that the journal has failed or outlasts a stop. */
  readonly warn?: ((error: Error) => void) | undefined
  /** The time between two looks for lost files. @default 2500 */
  readonly lookEveryMs?: number | undefined
}

export interface Disk {
  readonly storage: Storage
  /** Undefined for a new peer. The owner clears it after reading, because it may be large. */
  stored: Stored | undefined
  readonly privateKey: PrivateKey
  /** The number of starts, including this one. It is already durable. */
  readonly boot: number
  /** Describes an unfinished write that was truncated, if there was one. */
  readonly cut: string | undefined
  /**
   * Waits for the current write, then releases the directory. If that write is stalled, it resolves
   * first, and releases the directory when the write ends. Never rejects.
   */
  readonly close: () => Promise<void>
}

/**
 * With `rejoin`, it first moves the files aside, and so opens the storage of a new peer.
 * @throws QuorateError ERR_QUORATE_STORAGE, with the directory and the problem as data.
 */
export async function openDisk(options: DiskOptions, rejoin?: RejoinRequest): Promise<Disk> {
  const directory = resolve(options.directory)
  try {
    // First, so that a missing package leaves no directory behind.
    await loadDatabase(directory)
    await makeDirectory(directory)
    const release = await holdDirectory(directory)
    try {
      return await openOrReplace(directory, release, options, rejoin)
    } catch (error) {
      await release()
      throw error
    }
  } catch (error) {
    throw openError(directory, error)
  }
}

async function openOrReplace(
  directory: string,
  release: Release,
  options: DiskOptions,
  rejoin: RejoinRequest | undefined,
): Promise<Disk> {
  const finish = async (reason: string) => {
    const copy = await finishMove(directory)
    if (copy !== undefined) options.warn?.(rejoinWarning(reason, copy))
  }
  await finish('this peer was interrupted while it set its data aside')
  if (rejoin?.leaves === undefined) {
    // An operator may have replaced a damaged directory while this peer was looking for a leader.
    try {
      return await openHeld(directory, release, options)
    } catch (error) {
      if (rejoin === undefined || !isDamage(openError(directory, error))) throw error
    }
  }
  await beginMove(directory, rejoin.leaves)
  await finish(rejoin.reason)
  return await openHeld(directory, release, options)
}

async function openHeld(directory: string, release: Release, options: DiskOptions): Promise<Disk> {
  const store = await openStore(directory, await readHighWaterMark(directory), options)
  try {
    return await start({ store, release }, directory, options)
  } catch (error) {
    await store.close()
    throw error
  }
}

/** Never creates a store where one existed, because that would delete the remaining files. */
function openStore(
  directory: string,
  highWaterMark: HighWaterMarkContent | undefined,
  { warn }: DiskOptions,
): Promise<DiskStore> {
  const wasWritten = highWaterMark !== undefined && highWaterMark.sequence > 0
  return DiskStore.open(directory, !wasWritten, warn)
}

/** The resources to release on close. */
interface Opened {
  readonly store: DiskStore
  readonly release: Release
}

async function start(
  { store, release }: Opened,
  directory: string,
  options: DiskOptions,
): Promise<Disk> {
  const loaded = await store.load()
  // Read it again, now that no other process can be writing it.
  const highWaterMark = await readHighWaterMark(directory)
  checkHighWaterMark(directory, loaded, highWaterMark)
  const storeId = loaded?.storeId ?? highWaterMark?.storeId ?? randomBytes(16).toString('hex')
  if (highWaterMark === undefined) await createHighWaterMark(directory, storeId)
  const location = await readLocation(directory)
  // Create a new file at every start. An earlier backup then has a different fingerprint, even if
  // it was restored over the existing files.
  const draft = await draftHighWaterMark(directory, {
    storeId,
    sequence: highWaterMark?.sequence ?? 0,
  })
  const environment: Environment = {
    directory,
    cluster: options.cluster,
    adopt: options.adopt ?? false,
    ...location,
    nextPlace: await placeOf(directory, draft),
  }
  const identity = await identityOf(loaded, environment).catch(async (error: unknown) => {
    // A draft that stays would make the next attempt look like one after an unfinished start.
    if (!location.hasDraft) await rm(draft, { force: true })
    throw error
  })
  const stamp = environment.hasBirthTimes ? undefined : await createStamp(directory)
  const hints = await openHintFile(directory, identity.isCopy === true)
  const lostFiles = await lostFilesOf(directory, () => store.journalId)
  const follower = await HighWaterMark.open(draft, storeId)
  const storage = new DiskStorage({
    directory,
    hints,
    losses: { isAnyLost: lostFiles.isAnyLost, lookEveryMs: options.lookEveryMs },
    isAdopted: identity.isCopy,
    builder: loaded?.builder ?? BatchBuilder.empty(storeId),
    batch: (operations) => store.batch(operations),
    compaction: () => store.compaction,
    reopen: (failed) => store.reopen(failed),
    copy: (clusterId, signal) => copyStore(store, { ...options, directory }, clusterId, signal),
    durable: (sequence) => follower.follow(sequence),
  })
  try {
    const bytes = encodeIdentity({ ...identity, stamp })
    await storage.writeAll([{ type: 'value', name: identityName, bytes }])
    await follower.sync()
    // Rename the file only after the identity has recorded its fingerprint.
    await installHighWaterMark(directory)
    await removeOldStamps(directory, stamp)
  } catch (error) {
    await follower.close()
    throw error
  }
  // It only takes up disk space, and the next copy would remove it too.
  await removeUnfinishedCopy(directory).catch(() => {})
  const closeFiles = async () => {
    // Errors on close do not affect the writes that were already acknowledged.
    await follower.sync().catch(() => {})
    await follower.close().catch(() => {})
    await store.close(await lostFiles.isReplaced()).catch(() => {})
    await hints.close()
    await release()
  }
  let closing: Promise<void> | undefined
  const closeWhenIdle = async () => {
    if (await storage.settled()) return await closeFiles()
    store.warnOfStalledStop()
    // An unresponsive disk cannot be closed either. If it recovers, the files must not be left to the
    // garbage collector, which would end the process.
    void storage.idle().then(closeFiles)
  }
  const { privateKey, boot } = identity
  return {
    storage,
    stored: storedOf(loaded),
    privateKey,
    boot,
    cut: cutOf(store, loaded, directory),
    close: () => {
      closing ??= closeWhenIdle()
      return closing
    },
  }
}

async function copyStore(
  store: DiskStore,
  { directory, cluster, warn }: DiskOptions,
  clusterId: string,
  signal: AbortSignal,
): Promise<void> {
  const stored = storedOf(await store.loadWhole())
  assert(stored !== undefined, 'only a store with data is set aside')
  const open = (draft: string) => openDisk({ directory: draft, cluster })
  const copy = await setAside({ directory, clusterId, stored, open, signal })
  warn?.(new Error(setAsideWarning(clusterId, copy)))
}

function cutOf(
  { torn }: DiskStore,
  loaded: Loaded | undefined,
  directory: string,
): string | undefined {
  if (loaded?.isJournalTorn) {
    return `a block of the journal in ${directory} was discarded: a write that was never finished`
  }
  if (torn === undefined) return undefined
  const { file, bytes } = torn
  return `the last ${bytes} bytes of ${file} in ${directory} were cut off: a write that was never finished`
}

/**
 * Throws if the high-water mark is ahead of the store, which means that the store has lost writes.
 */
function checkHighWaterMark(
  directory: string,
  loaded: Loaded | undefined,
  highWaterMark: HighWaterMarkContent | undefined,
): void {
  const damaged = (what: string) => storageError('damaged', directory, `is damaged: ${what}`)
  if (loaded === undefined) {
    if (highWaterMark === undefined || highWaterMark.sequence === 0) return
    throw damaged(`its folder 'store' is empty, and ${highWaterMark.sequence} writes were made`)
  }
  if (highWaterMark === undefined) throw damaged(`its file '${highWaterMarkFileName}' is missing`)
  const { storeId, sequence } = loaded
  if (highWaterMark.storeId !== storeId)
    throw damaged(`its file '${highWaterMarkFileName}' belongs to another store`)
  if (sequence < highWaterMark.sequence) {
    const what = `it ends with write ${sequence}, and ${highWaterMark.sequence} were made`
    const files = loaded.hasJournal ? 'the journal or the last file *.log' : 'the last file *.log'
    throw damaged(`${what}: ${files} in its folder 'store' is cut off, garbled or gone`)
  }
}

async function identityOf(loaded: Loaded | undefined, environment: Environment): Promise<Identity> {
  if (loaded === undefined) return await newIdentity(environment)
  const bytes = loaded.values.get(identityName)
  if (bytes !== undefined) return nextBoot(decodeIdentity(bytes), environment)
  throw storageError('damaged', environment.directory, 'is damaged: it has no identity')
}

/** Returns the stored state without the identity, which the protocols do not use. */
function storedOf(loaded: Loaded | undefined): Stored | undefined {
  if (loaded === undefined) return undefined
  const values = new Map(loaded.values)
  values.delete(identityName)
  const { entries, firstIndex } = loaded
  return values.size === 0 && entries.length === 0 ? undefined : { values, entries, firstIndex }
}
