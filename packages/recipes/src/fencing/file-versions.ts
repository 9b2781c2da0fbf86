/**
 * The files that stand for one fenced path, and a safe way to list and remove them.
 *
 * - `<path>.fence-<token>` holds the data that the holder of the token wrote.
 * - `<path>.claim-<token>` is empty. It is created before the data file and never replaced.
 * - `<path>.fence.generation` holds a random id that changes before any of the others is removed.
 *
 * A directory listing is not a snapshot: POSIX lets it omit every name that is added or removed while
 * it runs. It can thus miss both the old data file and the one that supersedes it. The generation
 * makes that visible, like a sequence lock: if it is the same before and after a listing, the highest
 * token that existed at the start was not removed, and the listing has its name.
 *
 * A holder's second write replaces its data file, which a listing can miss too (btrfs, tmpfs). The
 * claim file stays in place, so the token is listed, and the data file is then opened by name.
 */
import { randomUUID } from 'node:crypto'
import { lstat, readdir, readFile, rename, rm, writeFile } from 'node:fs/promises'
import { basename, dirname, join } from 'node:path'
import { setTimeout as delay } from 'node:timers/promises'

/** 2^63 has 19 digits. */
const tokenDigits = 19
const suffixPattern = /^\.(?:fence|claim)-(\d{19})$/

/** On Windows a rename fails while a reader has the target open. It is tried again for about 2 s. */
const maxRenameAttempts = 100
const renamePauseMs = 20

export interface Versions<T> {
  /** The tokens that were claimed or written, highest first. */
  readonly tokens: readonly bigint[]
  /** The data file with the highest token. Undefined if there is none. */
  readonly latest: { readonly token: bigint; readonly data: T } | undefined
}

export function fileOf(path: string, kind: 'fence' | 'claim', token: bigint): string {
  return siblingOf(path, `.${kind}-${String(token).padStart(tokenDigits, '0')}`)
}

/** Returns a new name for a file that is not complete yet. */
export function draftOf(path: string): string {
  return siblingOf(path, `.draft-${randomUUID()}`)
}

/**
 * Lists the tokens and calls `load` on the latest data file. The result is at least as new as the
 * state at the start of the call.
 */
export async function readVersions<T>(
  path: string,
  load: (file: string) => Promise<T>,
): Promise<Versions<T>> {
  for (;;) {
    const generation = await readGeneration(path)
    const tokens = await listTokens(path)
    const latest = await loadLatest(path, tokens, load)
    if ((await readGeneration(path)) === generation) return { tokens, latest }
  }
}

/** Removes the files of these tokens. A data file with a higher token must be durable already. */
export async function removeVersions(path: string, tokens: readonly bigint[]): Promise<void> {
  if (tokens.length === 0) return
  const draft = draftOf(path)
  try {
    await writeFile(draft, randomUUID())
    await replaceFile(draft, generationFileOf(path))
  } finally {
    await rm(draft, { force: true })
  }
  for (const token of tokens.toReversed()) {
    await rm(fileOf(path, 'fence', token), { force: true })
    await rm(fileOf(path, 'claim', token), { force: true })
  }
}

export async function replaceFile(draft: string, target: string): Promise<void> {
  for (let attempt = 1; ; attempt++) {
    try {
      return await rename(draft, target)
    } catch (error) {
      const isOpenElsewhere = process.platform === 'win32' && hasCode(error, 'EPERM', 'EBUSY')
      if (!isOpenElsewhere || attempt === maxRenameAttempts) throw error
      await delay(renamePauseMs)
    }
  }
}

export function hasCode(error: unknown, ...codes: string[]): boolean {
  return codes.includes((error as NodeJS.ErrnoException).code ?? '')
}

async function listTokens(path: string): Promise<readonly bigint[]> {
  const prefix = basename(path)
  const tokens = new Set<bigint>()
  for (const name of await readdir(dirname(path))) {
    const digits = name.startsWith(prefix) && suffixPattern.exec(name.slice(prefix.length))?.[1]
    if (digits) tokens.add(BigInt(digits))
  }
  return [...tokens].sort((a, b) => (a < b ? 1 : -1))
}

async function loadLatest<T>(
  path: string,
  tokens: readonly bigint[],
  load: (file: string) => Promise<T>,
): Promise<Versions<T>['latest']> {
  for (const token of tokens) {
    const file = fileOf(path, 'fence', token)
    try {
      return { token, data: await load(file) }
    } catch (error) {
      if (!hasCode(error, 'ENOENT')) throw error
      // The token is only claimed, or was removed. A broken link is neither: its data is unreachable.
      const entry = await lstat(file).catch(() => undefined)
      if (entry?.isSymbolicLink()) throw error
    }
  }
  return undefined
}

async function readGeneration(path: string): Promise<string | undefined> {
  try {
    return await readFile(generationFileOf(path), 'utf8')
  } catch (error) {
    if (hasCode(error, 'ENOENT')) return undefined
    throw error
  }
}

function generationFileOf(path: string): string {
  return siblingOf(path, '.fence.generation')
}

function siblingOf(path: string, suffix: string): string {
  return join(dirname(path), basename(path) + suffix)
}
