/**
 * Moves a peer's files, with its identity, into a folder below `set-aside`. The directory itself stays,
 * because it may be a mount point. So does the database's folder, because the lock is on it.
 *
 * The files first gather in a folder named `moving-…`. Every start finishes such a move before it reads
 * anything, so no power cut leaves an identity with only a part of its data.
 */
import { mkdir, readdir, rename, rm } from 'node:fs/promises'
import { join } from 'node:path'
import { databaseLocation } from './directory/directory.ts'
import { windowsLockName } from './directory/directory-lock.ts'
import { folderName, freeName, printable } from './set-aside.ts'
import { syncDirectory } from './sync-file.ts'

const movingPrefix = 'moving-'
const damagedLabel = 'damaged'
const keptDamagedCopies = 3

/** A peer's files beside the database's folder. Any other file is the application's, and stays. */
const ownFiles = /^(witness(\.new)?|hints\.json(\.new)?|stamp-[0-9a-f]+)$/

/** Decides the move durably. `clusterId` is undefined for a damaged directory. */
export async function beginMove(directory: string, clusterId: string | undefined): Promise<void> {
  const folder = join(directory, folderName)
  const name = movingPrefix + printable(clusterId ?? damagedLabel)
  await mkdir(join(folder, name), { recursive: true, mode: 0o700 })
}

/** Finishes a move that has begun, and returns where the files are. The caller holds the lock. */
export async function finishMove(directory: string): Promise<string | undefined> {
  const folder = join(directory, folderName)
  const names = await readdir(folder).catch((error: NodeJS.ErrnoException) => {
    // An operator may have made the folder another user's. No move can have begun in it then.
    if (['ENOENT', 'ENOTDIR', 'EACCES'].includes(error.code ?? '')) return []
    throw error
  })
  const name = names.find((one) => one.startsWith(movingPrefix))
  if (name === undefined) return undefined
  const moving = join(folder, name)
  await mkdir(databaseLocation(moving), { recursive: true, mode: 0o700 })
  for (const path of [moving, folder, directory]) await syncDirectory(path)
  // The witness goes last. Until then it shows that the rest is incomplete.
  const [from, to] = [databaseLocation(directory), databaseLocation(moving)]
  await moveFiles(from, to, (file) => file !== windowsLockName)
  await moveFiles(directory, moving, (file) => ownFiles.test(file))
  const copy = join(folder, freeName(name.slice(movingPrefix.length), names))
  await rename(moving, copy)
  await syncDirectory(folder)
  // They only take up disk space, and the next move would remove them too.
  await removeOldDamagedCopies(folder).catch(() => {})
  return copy
}

async function moveFiles(
  from: string,
  to: string,
  isMoved: (file: string) => boolean,
): Promise<void> {
  for (const file of (await readdir(from)).filter(isMoved))
    await rename(join(from, file), join(to, file))
  await syncDirectory(to)
  await syncDirectory(from)
}

async function removeOldDamagedCopies(folder: string): Promise<void> {
  const copies = (await readdir(folder)).filter((name) => /^\d+-damaged$/.test(name))
  copies.sort((a, b) => Number.parseInt(b, 10) - Number.parseInt(a, 10))
  for (const name of copies.slice(keptDamagedCopies))
    await rm(join(folder, name), { recursive: true })
}
