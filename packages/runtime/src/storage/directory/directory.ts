/** Creates the storage directory, syncs its entries, and fingerprints it. */
import { mkdir, stat } from 'node:fs/promises'
import { dirname, join } from 'node:path'
import { syncDirectory } from '../sync-file.ts'

/** The subdirectory for the database's files. */
const databaseName = 'store'

export function databaseLocation(directory: string): string {
  return join(directory, databaseName)
}

/** Creates the directory for this user only, because it holds the private key. */
export async function makeDirectory(directory: string): Promise<void> {
  const mode = 0o700
  const made = await makeAll(directory, mode)
  await makeAll(databaseLocation(directory), mode)
  await syncDirectory(directory)
  if (made === undefined) return
  for (let name = directory; name !== made; name = dirname(name)) await syncDirectory(dirname(name))
  await syncDirectory(dirname(made))
}

/**
 * Creates the directory and its missing parents. Returns the first one created, or undefined.
 * Node's `recursive` option spins forever if a parent exists but the system creates nothing in it,
 * as in `/proc` or below an empty mount point.
 */
async function makeAll(directory: string, mode: number): Promise<string | undefined> {
  const parent = dirname(directory)
  const refusal = await refusalOf(directory, mode)
  if (refusal === undefined) return directory
  if (refusal.code !== 'ENOENT' || parent === directory) {
    await requireDirectory(directory, refusal)
    return undefined
  }
  const made = await makeAll(parent, mode)
  const again = await refusalOf(directory, mode)
  // Another process may have created it in the meantime.
  if (again !== undefined) await requireDirectory(directory, again)
  return made ?? directory
}

/** Runs mkdir, and returns its error or undefined. */
function refusalOf(directory: string, mode: number): Promise<NodeJS.ErrnoException | undefined> {
  return mkdir(directory, { mode }).then(
    () => undefined,
    (error: NodeJS.ErrnoException) => error,
  )
}

/** Accepts any mkdir error if the directory exists, and throws otherwise. */
async function requireDirectory(directory: string, refusal: NodeJS.ErrnoException): Promise<void> {
  const place = await stat(directory).catch((error: unknown) => {
    // EEXIST with a failed stat means a dangling symbolic link.
    throw refusal.code === 'EEXIST' ? error : refusal
  })
  if (!place.isDirectory()) throw refusal
}

/**
 * Fingerprints files by inode and birth time. A copy has a different fingerprint, while a move
 * within one file system keeps it.
 */
export async function placeOf(...paths: readonly string[]): Promise<string> {
  const places = await Promise.all(
    paths.map(async (path) => {
      const { ino, birthtimeNs } = await stat(path, { bigint: true })
      return `${ino}@${birthtimeNs}`
    }),
  )
  return places.join(' ')
}
