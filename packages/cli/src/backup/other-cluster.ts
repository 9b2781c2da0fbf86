/**
 * Keeps a backup from destroying one of another cluster. A cluster that has lost its data starts
 * again with a new id, and a timer would then replace the only good backup with an empty one.
 */
import { createReadStream } from 'node:fs'
import { rename } from 'node:fs/promises'
import { text } from 'node:stream/consumers'

/** More than any header. */
const maxHeaderBytes = 65_536

/** If the file is a backup of another cluster, renames it to `FILE.ID` and returns that path. */
export async function moveAside(file: string, ownId: string): Promise<string | undefined> {
  const id = await clusterIdIn(file)
  if (id === undefined || id === ownId) return undefined
  // Two clusters may take turns with one file, so a later backup replaces an earlier one of its id.
  let aside = `${file}.${id.replace(/[^\w-]/g, '_').slice(0, 64)}`
  while (((await clusterIdIn(aside)) ?? id) !== id) aside += '_'
  await rename(file, aside)
  return aside
}

/** Reads only the id, so that it also finds a backup that is damaged or of a later format. */
async function clusterIdIn(file: string): Promise<string | undefined> {
  try {
    const start = await text(createReadStream(file, { end: maxHeaderBytes }))
    return /^\{"format":"quorate-backup".*?,"clusterId":"([^"]*)"/.exec(start)?.[1]
  } catch (error) {
    if ((error as NodeJS.ErrnoException).code === 'ENOENT') return undefined
    throw error
  }
}
