/**
 * Protects LevelDB's logs during recovery. If the process is out of file descriptors, LevelDB skips
 * a log that it cannot open and then deletes it, losing all writes since the last table. It reports
 * this only in its info log (db/db_impl.cc, `MaybeIgnoreError`). So each log gets a hard link, which
 * stays until LevelDB confirms that it read the log.
 *
 * Links left by an interrupted open are restored after the other logs and replayed. Replaying a log
 * again is harmless as long as nothing was written since.
 */
import { copyFile, link, readdir, readFile, rename, rm, stat } from 'node:fs/promises'
import { join } from 'node:path'
import type { Database } from '../load.ts'
import { holdsLogs } from './log-content.ts'
import { firstLog, nameOf } from './manifest.ts'

/** LevelDB ignores files with unknown names. */
const keptEnding = '.kept'

/** LevelDB's info log, which it starts again on every open. */
const infoLogName = 'LOG'

/** Restores the logs kept by an interrupted open. Call it before anything reads the logs. */
export async function putBackLogs(location: string): Promise<void> {
  const first = await firstLog(location)
  const names = await readdir(location)
  const kept = names.filter((name) => name.endsWith(keptEnding)).sort(byNumber)
  if (first === undefined || kept.length === 0) return
  const isWritten = (await sizeOf(join(location, nameOf(first, 'log')))) > 0
  let last = Math.max(...names.map(numberIn))
  for (const name of kept) {
    const path = join(location, name)
    // An unread log still exists under its own name. If anything was written since, the log was
    // read.
    if (isWritten || numberIn(name) >= first) await rm(path)
    else await rename(path, join(location, nameOf(++last, 'log')))
  }
}

/** Links each log that LevelDB will read under a second name, and returns the logs. */
export async function keepLogs(location: string): Promise<readonly string[]> {
  const first = await firstLog(location)
  if (first === undefined) return []
  const names = await readdir(location)
  const logs = names.filter((name) => name.endsWith('.log') && numberIn(name) >= first)
  for (const log of logs) {
    const path = join(location, log)
    // Some file systems have no hard links.
    await link(path, path + keptEnding).catch(() => copyFile(path, path + keptEnding))
  }
  return logs.sort(byNumber)
}

/**
 * Removes the second names, after the database was opened and before anything is written.
 * Throws if LevelDB has skipped one of the logs, or a part of one.
 */
export async function releaseLogs(database: Database, logs: readonly string[]): Promise<void> {
  if (logs.length === 0) return
  const { location } = database
  const infoLog = await readFile(join(location, infoLogName), 'latin1').catch((error) => {
    if (error.code === 'ENOENT') return ''
    throw error
  })
  // After a failed read, LevelDB drops the rest of that log (db/log_reader.cc).
  const failedRead = /dropping \d+ bytes; (IO error.*)/.exec(infoLog)?.[1]
  if (failedRead !== undefined) throw new Error(`a log was not read to its end: ${failedRead}`)
  // Lines end with CR LF on Windows.
  const isConfirmed = (log: string) =>
    new RegExp(`Recovering log #${numberIn(log)}\\r?\\n`).test(infoLog)
  const unconfirmed = logs.find((log) => !isConfirmed(log))
  const kept = logs.map((log) => join(location, log + keptEnding))
  if (unconfirmed !== undefined) {
    const reason = /Ignoring error (.*)/.exec(infoLog)?.[1]
    if (reason !== undefined) throw new Error(`${unconfirmed} was not read: ${reason}`)
    // LevelDB runs without an info log if it cannot create one: when it is out of descriptors, and on
    // Windows under a path that is not ASCII (port-libuv/env_win.cc, `NewLogger`).
    if (!(await holdsLogs(database, kept))) {
      throw new Error(`${unconfirmed} was not read; the usual cause is: Too many open files`)
    }
  }
  for (const path of kept) await rm(path, { force: true })
}

async function sizeOf(path: string): Promise<number> {
  const { size } = await stat(path).catch((error) => {
    if (error.code === 'ENOENT') return { size: 0 }
    throw error
  })
  return size
}

function numberIn(name: string): number {
  return Number(/\d+/.exec(name)?.[0] ?? 0)
}

function byNumber(a: string, b: string): number {
  return numberIn(a) - numberIn(b)
}
