/**
 * Notices that files of a directory in use were deleted, moved or replaced by copies. Writes to the
 * open files would still succeed, but the next start would not find them.
 */
import { readdir, realpath } from 'node:fs/promises'
import { join } from 'node:path'
import { journalName } from '../journal/journal-file.ts'
import { tablesOf } from '../leveldb/manifest.ts'
import { databaseLocation } from './directory.ts'
import { fileIdOf } from './file-id.ts'
import { draftName, highWaterMarkFileName } from './high-water-mark.ts'

/** An open LevelDB always has these. */
const databaseFiles = [/^CURRENT$/, /^MANIFEST-/, /\.log$/]

/** Any other error says nothing about a file. NFS has a code of its own for one that was deleted. */
const missingCodes: ReadonlySet<unknown> = new Set(['ENOENT', 'ENOTDIR', 'ESTALE'])

/** The checks never reject, and resolve to undefined if they cannot tell. */
export interface LostFiles {
  /** Whether the path no longer leads to this peer's directory. */
  readonly isReplaced: () => Promise<boolean | undefined>
  readonly isAnyLost: () => Promise<boolean | undefined>
}

/**
 * Call it while the database and the draft of the high-water mark are open. `journalId` returns the
 * id of the journal's file while that is in use.
 */
export async function lostFilesOf(
  given: string,
  journalId: () => string | undefined,
): Promise<LostFiles> {
  // A deploy may move a symbolic link, which deletes nothing.
  const directory = await realpath(given).catch(() => given)
  const location = databaseLocation(directory)
  const idsWith = async (mark: string) =>
    `${await fileIdOf(join(directory, mark))} ${await fileIdOf(join(location, 'LOCK'))}`
  const ids = await idsWith(draftName)
  const isReplaced = async () => (await idsWith(highWaterMarkFileName)) !== ids

  const lacksJournal = async () => {
    const id = journalId()
    return id !== undefined && id !== (await fileIdOf(join(location, journalName)))
  }

  let seenTables = new Set<string>()
  const lacksDatabaseFile = async () => {
    const names = await readdir(location)
    const tables = names.filter((name) => name.endsWith('.ldb'))
    const lost = await stillNeeded(location, seenTables.difference(new Set(tables)))
    seenTables = new Set([...tables, ...lost])
    return lost.length > 0 || !databaseFiles.every((file) => names.some((one) => file.test(one)))
  }

  const isAnyLost = async () =>
    (await isReplaced()) || (await lacksJournal()) || (await lacksDatabaseFile())
  return {
    isReplaced: () => isReplaced().catch(showsLoss),
    isAnyLost: () => isAnyLost().catch(showsLoss),
  }
}

function showsLoss({ code }: NodeJS.ErrnoException): true | undefined {
  return missingCodes.has(code) || undefined
}

/** LevelDB removes a table from its manifest before it deletes the file. */
async function stillNeeded(location: string, gone: ReadonlySet<string>): Promise<string[]> {
  const tables = gone.size > 0 ? await tablesOf(location) : []
  return tables.map(({ name }) => name).filter((name) => gone.has(name))
}
