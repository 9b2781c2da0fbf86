/**
 * Says where a write with `O_DIRECT` and `O_DSYNC` is known to be durable when it returns. A file
 * system can accept both flags and ignore them. Linux leaves `O_DSYNC` to the server of a FUSE file
 * system in direct mode, for example, and overlayfs hides which file system takes the write.
 */
import { statfs } from 'node:fs/promises'

/** The types that statfs(2) reports, from linux/magic.h. */
const knownTypes: Readonly<Record<string, number>> = {
  // These two sync in fs/iomap/direct-io.c or `generic_write_sync`. ext2 and ext3 share ext4's type.
  ext4: 0xef53,
  xfs: 0x58465342,
  // It calls `generic_write_sync` after every write (fs/btrfs/file.c).
  btrfs: 0x9123683e,
  // It loses all files in a power failure, however they were written.
  tmpfs: 0x01021994,
}

/** Never rejects: a file system that does not report its type is unknown. */
export async function honoursSyncedWrites(location: string): Promise<boolean> {
  // Elsewhere these flags are missing, or do not flush the drive's cache.
  if (process.platform !== 'linux') return false
  const found = await statfs(location).catch(() => undefined)
  return found !== undefined && Object.values(knownTypes).includes(found.type)
}
