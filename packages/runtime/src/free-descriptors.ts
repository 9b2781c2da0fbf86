import { type FileHandle, open } from 'node:fs/promises'
import { devNull } from 'node:os'

/** Rejects with the system's error unless this process can open `count` more files. */
export async function requireFreeDescriptors(count: number): Promise<void> {
  const files: FileHandle[] = []
  try {
    while (files.length < count) files.push(await open(devNull))
  } finally {
    for (const file of files) await file.close()
  }
}
