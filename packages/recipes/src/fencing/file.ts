/**
 * Fences a file by putting the token in its name. A file system has no atomic compare-and-write, so
 * a process that checks, pauses and then writes would overwrite newer data. Instead, each holder
 * atomically renames its own file into place, `report.json.fence-<token>`, and readers take the
 * file with the highest token. A late write by an old holder has a lower token and is never read.
 *
 * A claim first creates `report.json.claim-<token>` and only then copies the current data. A writer
 * checks for claims at the end, so the copy includes every write that was not rejected.
 */

import { link, readFile, rm, stat, writeFile } from 'node:fs/promises'
import { dirname } from 'node:path'
import { requireRule, syncDirectory } from '@quorate/peer/stateless'
import { staleTokenError } from '../errors.ts'
import {
  draftOf,
  fileOf,
  hasCode,
  readVersions,
  removeVersions,
  replaceFile,
} from './file-versions.ts'
import { isToken } from './header.ts'

export interface FencedFile {
  readonly token: bigint
  readonly data: Uint8Array
}

/**
 * Makes the file reject lower tokens and keeps its content. A file that was never written becomes
 * empty.
 *
 * @throws QuorateError ERR_QUORATE_STALE_TOKEN: the file was written or claimed with a higher
 * token. ERR_QUORATE_OPTION: an ordinary file is at `path`, and has not been imported.
 */
export async function claimFenced(path: string, token: bigint): Promise<void> {
  requireRule('token', token, isToken(token), 'a bigint from 0 to 2^63 - 1')
  const { tokens, latest } = await readVersions(path, stat)
  requireHighest(path, token, tokens)
  if (latest === undefined) await refuseOrdinaryFile(path)
  await createClaim(path, token)
  const file = await readFenced(path)
  if (file === undefined || file.token < token) {
    await publish(path, file?.data ?? '', token, placeIfAbsent)
  }
  await finish(path, token)
}

/**
 * Writes the whole file durably and removes the versions with lower tokens.
 *
 * For read-modify-write, claim (`claimFenced`), then read, then write. Reading does not fence out
 * an old holder, so without the claim you may overwrite what it wrote after your read.
 *
 * @throws QuorateError ERR_QUORATE_STALE_TOKEN: the file was written or claimed with a higher
 * token, and readers see that version. Only a reader that ran during this call may have seen its
 * data.
 */
export async function writeFenced(
  path: string,
  data: Uint8Array | string,
  token: bigint,
): Promise<void> {
  requireRule('token', token, isToken(token), 'a bigint from 0 to 2^63 - 1')
  requireHighest(path, token, (await readVersions(path, stat)).tokens)
  await createClaim(path, token)
  await publish(path, data, token, replaceFile)
  await finish(path, token)
}

/**
 * Returns what the latest holder wrote or claimed, or undefined if there is no version yet.
 *
 * @throws QuorateError ERR_QUORATE_OPTION: an ordinary file is at `path`, and has not been imported.
 */
export async function readFenced(path: string): Promise<FencedFile | undefined> {
  const { latest } = await readVersions(path, (file) => readFile(file))
  if (latest === undefined) await refuseOrdinaryFile(path)
  return latest
}

/** Its data would read as empty. It is not copied, because its writers may still be running. */
async function refuseOrdinaryFile(path: string): Promise<void> {
  const file = await stat(path).catch((error) => {
    if (!hasCode(error, 'ENOENT')) throw error
  })
  const rule =
    'a fenced file, not an ordinary one (stop its writers, and import it once with `await writeFenced(path, await readFile(path), 0n)`; or move it away)'
  requireRule('path', path, !file?.isFile() || file.size === 0, rule)
}

function requireHighest(path: string, token: bigint, [highest = 0n]: readonly bigint[]): void {
  if (highest > token) throw staleTokenError(path, token, highest)
}

async function createClaim(path: string, token: bigint): Promise<void> {
  try {
    await writeFile(fileOf(path, 'claim', token), '', { flag: 'wx' })
  } catch (error) {
    if (!hasCode(error, 'EEXIST')) throw error
  }
}

/** Writes a draft, and has `place` give it the name of the token's data file. */
async function publish(
  path: string,
  data: Uint8Array | string,
  token: bigint,
  place: (draft: string, target: string) => Promise<void>,
): Promise<void> {
  const draft = draftOf(path)
  try {
    await writeFile(draft, data, { flag: 'wx', flush: true })
    await place(draft, fileOf(path, 'fence', token))
  } finally {
    await rm(draft, { force: true })
  }
}

/** Keeps a claim's copy from replacing what the same holder has written in the meantime. */
async function placeIfAbsent(draft: string, target: string): Promise<void> {
  try {
    await link(draft, target)
  } catch (error) {
    // Some file systems have no hard links.
    if (!hasCode(error, 'EEXIST')) await replaceFile(draft, target)
  }
}

/** Makes the latest data file durable, removes older ones, and refuses a token that was overtaken. */
async function finish(path: string, token: bigint): Promise<void> {
  const { tokens, latest } = await readVersions(path, stat)
  await syncDirectory(dirname(path))
  // A higher token that is only claimed supersedes nothing: its holder is about to copy the data.
  const superseded = tokens.filter((other) => latest !== undefined && other < latest.token)
  await removeVersions(path, superseded)
  requireHighest(path, token, tokens)
}
