/** Tells a directory that a peer has used from a new one, without opening it. */
import { readdir } from 'node:fs/promises'
import { databaseLocation } from './directory.ts'

/** A damaged store counts too, so that `openDisk` reports the damage. Never rejects. */
export async function holdsStore(directory: string): Promise<boolean> {
  const names = await readdir(databaseLocation(directory)).catch(() => [])
  return names.some((name) => /^(CURRENT$|MANIFEST-)/.test(name))
}
