/**
 * Flushes the drive's write cache on macOS, where `fsync` only hands data to the drive.
 *
 * The LevelDB in classic-level calls plain `fsync` there (port/port_posix.h). Node's `sync()` uses
 * `F_FULLFSYNC` (libuv, src/unix/fs.c), which also persists everything that was synced on the same
 * device before (fcntl(2)). So one `sync()` of the database's directory completes LevelDB's own.
 */
import { open } from 'node:fs/promises'
import { syncFile } from '../sync-file.ts'

export interface DriveCache {
  /** Resolves when everything that LevelDB has synced so far would survive a power loss. */
  flush(): Promise<void>
  close(): Promise<void>
}

/** Returns undefined on systems where LevelDB's sync flushes the cache itself. */
export async function openDriveCache(location: string): Promise<DriveCache | undefined> {
  if (process.platform !== 'darwin') return undefined
  const handle = await open(location, 'r')
  return { flush: () => syncFile(handle), close: () => handle.close() }
}
