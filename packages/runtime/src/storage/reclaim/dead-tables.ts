/**
 * Before the database opens, removes the tables that hold only deleted runs. A stored directory may
 * be full of them. Unlike a compaction, this needs no free disk space.
 *
 * The tables leave the manifest in one synced edit, and only then are their files removed. LevelDB
 * does the same, so every release opens the directory after a power failure at any point.
 */
import { readdir, readFile, rm } from 'node:fs/promises'
import { join } from 'node:path'
import { isDeepStrictEqual } from 'node:util'
import { ByteReader } from '../leveldb/byte-reader.ts'
import { changesIn } from '../leveldb/log-content.ts'
import { recordsOf } from '../leveldb/log-file.ts'
import {
  currentManifest,
  cutTornEdit,
  forgetTables,
  type Table,
  tablesOf,
} from '../leveldb/manifest.ts'
import { newestFormat } from '../records/formats.ts'
import { metaKey, readMeta, runKey } from '../records/records.ts'

/** `isFree` says whether no process has the database open. */
export async function dropDeadTables(
  location: string,
  isFree: () => Promise<boolean>,
): Promise<void> {
  const manifest = await currentManifest(location)
  const tables = await tablesOf(location)
  const stored = await oldestRunInTables(location, tables)
  if (deadTables(tables, stored).length === 0 || !(await isFree())) return
  // Each opening starts a new manifest, so this one and its logs can no longer change.
  if (!isDeepStrictEqual(await tablesOf(location), tables)) return
  const dead = deadTables(tables, Math.min(stored, await oldestRunInLogs(location)))
  // On a full disk, LevelDB's previous info log gives its space to the edit.
  await rm(join(location, 'LOG.old'), { force: true })
  await cutTornEdit(location)
  await forgetTables(join(location, manifest), dead)
  // A process that has read the manifest before the edit still needs the files.
  if (!(await isFree()) || (await currentManifest(location)) !== manifest) return
  for (const { name } of dead) await rm(join(location, name))
}

/** A table stays if one with older versions of its keys stays, because it may hold their deletions. */
export function deadTables(tables: readonly Table[], oldestRun: number): Table[] {
  const [from, to] = [runKey(0), runKey(oldestRun)]
  const dead: Table[] = []
  const kept: Table[] = []
  for (const table of tables.toSorted((a, b) => b.level - a.level)) {
    const { level, firstKey, lastKey } = table
    const overlaps = (other: Table) =>
      other.firstKey.compare(lastKey) <= 0 && other.lastKey.compare(firstKey) >= 0
    // The tables of level 0 overlap each other.
    const isDeleted = level > 0 && firstKey.compare(from) >= 0 && lastKey.compare(to) < 0
    if (isDeleted && !kept.some(overlaps)) dead.push(table)
    else kept.push(table)
  }
  return dead
}

/** The meta record has the lowest key, so it is the first entry of a table (table/block_builder.cc). */
async function oldestRunInTables(location: string, tables: readonly Table[]): Promise<number> {
  const [newest] = tables
    .filter(({ firstKey }) => firstKey.equals(metaKey))
    .sort((a, b) => Number(b.firstSequence - a.firstSequence))
  if (newest === undefined) return 0
  const reader = new ByteReader(await readFile(join(location, newest.name)))
  const [, keyBytes, valueBytes] = [reader.varint(), reader.varint(), reader.varint()]
  reader.take(keyBytes)
  return oldestRunOf(reader.take(valueBytes))
}

/** A peer that sets its data aside starts again at index 1, so a later record may name an earlier run. */
async function oldestRunInLogs(location: string): Promise<number> {
  let oldest = Number.POSITIVE_INFINITY
  for (const name of (await readdir(location)).filter((each) => each.endsWith('.log'))) {
    for (const { bytes } of recordsOf(await readFile(join(location, name)))) {
      for (const { key, value } of changesIn(bytes)) {
        if (value === undefined || Buffer.compare(key, metaKey) !== 0) continue
        oldest = Math.min(oldest, oldestRunOf(value))
      }
    }
  }
  return oldest
}

/** Returns 0, which keeps every table, for a garbled record or a later format. */
function oldestRunOf(record: Uint8Array): number {
  const meta = readMeta(record)
  return meta !== undefined && meta.format <= newestFormat ? meta.oldestRun : 0
}
