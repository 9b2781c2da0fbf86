/** Writes a file so that its path holds either the earlier content or all of the new. */
import { randomUUID } from 'node:crypto'
import { fstatSync } from 'node:fs'
import { open, realpath, rename, rm, stat } from 'node:fs/promises'
import { dirname } from 'node:path'
import { syncDirectory, syncFile } from '@quorate/runtime'

/** Whether the path names the file or pipe behind this descriptor, as `/dev/stdout` does for 1. */
export async function isDescriptor(path: string, descriptor: number): Promise<boolean> {
  const named = await stat(path, { bigint: true }).catch(() => undefined)
  // Two streams may share a terminal or /dev/null without harm.
  if (named === undefined || named.isCharacterDevice()) return false
  const { dev, ino } = fstatSync(descriptor, { bigint: true })
  return ino !== 0n && named.ino === ino && named.dev === dev
}

/**
 * Only the owner can read the file, because values may be confidential. `beforeReplace` gets the path
 * of an existing file once the new one is complete.
 */
export async function writeAtomically(
  path: string,
  chunks: Iterable<Uint8Array>,
  signal: AbortSignal,
  beforeReplace: (target: string) => Promise<void>,
): Promise<void> {
  const existing = await stat(path).catch(() => undefined)
  // Renaming would replace a device or a named pipe, instead of writing to it.
  if (existing !== undefined && !existing.isFile()) return await write(path, 'w', chunks, signal)
  const target = existing === undefined ? path : await realpath(path)
  const partial = `${target}.${randomUUID().slice(0, 8)}.partial`
  try {
    await write(partial, 'wx', chunks, signal)
    if (existing !== undefined) await beforeReplace(target)
    await rename(partial, target)
  } catch (error) {
    await rm(partial, { force: true })
    throw error
  }
  await syncDirectory(dirname(target))
}

/** Syncs a file that it creates. Under Yarn's Plug'n'Play, `writeFile` takes no iterable. */
async function write(
  path: string,
  flag: 'w' | 'wx',
  chunks: Iterable<Uint8Array>,
  signal: AbortSignal,
): Promise<void> {
  const file = await open(path, flag, 0o600)
  try {
    for (const chunk of chunks) await file.writeFile(chunk, { signal })
    if (flag === 'wx') await syncFile(file)
  } finally {
    await file.close()
  }
}
