/**
 * Decides whether a directory is the one that the peer used last, and not a copy or a restored backup.
 *
 * The identity records the inodes and birth times of the directory and its witness file (`placeOf`).
 * Inodes alone are not enough, because ext4 and others reuse them at once. Two systems need more:
 *
 * - Where Linux has no `statx`, libuv reports the change time as the birth time (src/unix/fs.c), and
 *   normal use changes it. Each start then creates an empty stamp file and never touches it again, so
 *   its change time does stand for its birth.
 * - On Windows, a file that replaces another one inherits its birth time ("file system tunneling"),
 *   and the witness is replaced at every start. NTFS puts a reuse counter into each file id, so the id
 *   is enough there.
 */
import { randomBytes } from 'node:crypto'
import { open, readdir, rm, stat } from 'node:fs/promises'
import { dirname, join } from 'node:path'
import { syncDirectory, syncFile } from '../sync-file.ts'
import { placeOf } from './directory.ts'
import { draftName, highWaterMarkFileName } from './high-water-mark.ts'

const stampPrefix = 'stamp-'

/** What the last start recorded in the identity. */
export interface RecordedLocation {
  readonly places: readonly string[]
  /** Set only if that start had no birth times. */
  readonly stamp?: string | undefined
}

/** What this start finds. */
export interface CurrentLocation {
  readonly place: string
  readonly hasBirthTimes: boolean
  /** Whether an earlier start ended before it put its new witness in place. */
  readonly hasDraft: boolean
  /** The fingerprints of all stamp files in the directory. */
  readonly stamps: readonly string[]
}

export async function readLocation(directory: string): Promise<CurrentLocation> {
  const highWaterMark = join(directory, highWaterMarkFileName)
  const names = await stampNames(directory)
  return {
    place: await placeOf(directory, highWaterMark),
    hasBirthTimes: await hasBirthTimes([directory, dirname(directory), highWaterMark]),
    hasDraft: (await readdir(directory)).includes(draftName),
    stamps: await Promise.all(names.map((name) => fingerprintOf(directory, name))),
  }
}

export function isSameLocation(recorded: RecordedLocation, current: CurrentLocation): boolean {
  const hasStamp = recorded.stamp !== undefined
  if (hasStamp && !current.stamps.includes(recorded.stamp)) return false
  const comparable = (place: string) => {
    // Inodes count even with a stamp: a restore such as rsync's skips the unchanged stamp file.
    if (hasStamp || !current.hasBirthTimes) return place.replace(/@-?\d+/g, '')
    return process.platform === 'win32' ? place.replace(/@-?\d+$/, '') : place
  }
  // The previous witness's inode is free again after a finished start, so a restored file can get it.
  const places = hasStamp && !current.hasDraft ? recorded.places.slice(-1) : recorded.places
  return places.map(comparable).includes(comparable(current.place))
}

/** Creates a stamp file durably, and returns its fingerprint. */
export async function createStamp(directory: string): Promise<string> {
  const name = stampPrefix + randomBytes(8).toString('hex')
  const file = await open(join(directory, name), 'wx', 0o600)
  try {
    await syncFile(file)
  } finally {
    await file.close()
  }
  await syncDirectory(directory)
  return await fingerprintOf(directory, name)
}

/** Removes the stamp files of earlier starts. The identity that names `kept` must be durable. */
export async function removeOldStamps(directory: string, kept: string | undefined): Promise<void> {
  for (const name of await stampNames(directory)) {
    if (!kept?.startsWith(`${name} `)) await rm(join(directory, name), { force: true })
  }
}

async function stampNames(directory: string): Promise<readonly string[]> {
  return (await readdir(directory)).filter((name) => name.startsWith(stampPrefix))
}

async function fingerprintOf(directory: string, name: string): Promise<string> {
  const parent = await stat(directory, { bigint: true })
  const { ino, ctimeNs } = await stat(join(directory, name), { bigint: true })
  return `${name} ${parent.ino} ${ino}@${ctimeNs}`
}

/** One path whose two times differ proves that the system does not substitute one for the other. */
async function hasBirthTimes(paths: readonly string[]): Promise<boolean> {
  for (const path of paths) {
    const { birthtimeNs, ctimeNs } = await stat(path, { bigint: true })
    if (birthtimeNs !== ctimeNs) return true
  }
  return false
}
