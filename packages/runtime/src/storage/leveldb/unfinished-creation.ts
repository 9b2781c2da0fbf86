/**
 * Lets LevelDB start again after a power failure interrupted the creation of its database. LevelDB
 * names its first manifest in the file CURRENT without syncing that manifest (db/db_impl.cc,
 * `NewDB`). If only CURRENT reaches the disk, LevelDB rejects the database from then on.
 */
import { readdir, rm, stat } from 'node:fs/promises'
import { join } from 'node:path'
import { journalName } from '../journal/journal-file.ts'
import { tablesOf } from './manifest.ts'

/**
 * Removes CURRENT, so that the next open creates the database. If any file holds data, or the manifest
 * names a table that did, this changes nothing and returns false.
 */
export async function discardEmptyDatabase(location: string): Promise<boolean> {
  if ((await tablesOf(location)).length > 0) return false
  for (const name of await readdir(location)) {
    const mayHoldData = name === journalName || /\.(ldb|log|kept)$/.test(name)
    if (mayHoldData && (await stat(join(location, name))).size > 0) return false
  }
  await rm(join(location, 'CURRENT'), { force: true })
  return true
}
