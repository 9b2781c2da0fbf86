/** Reads a bounded number of queues, schedules or sets of shards, and prefers those with a problem. */

import type { Reading } from '@quorate/inspect'
import { HttpError } from '../../http/http-error.ts'
import type { JobRow, Listing } from '../../protocol.ts'
import { matches } from '../recipe-keys.ts'

/** One request reads the status of at most this many names of a kind. */
export const maxChecked = 1_000
const maxRows = 100

export async function readRows<Row extends JobRow>(
  reading: Reading,
  names: readonly string[],
  rowOf: (name: string) => Row | Promise<Row>,
): Promise<Row[]> {
  const rows: Row[] = []
  for (const name of names.slice(0, maxChecked)) {
    await reading.pace()
    try {
      rows.push(await rowOf(name))
    } catch (error) {
      // Other code may have written a key whose name is too long for the recipe.
      if ((error as { code?: string }).code !== 'ERR_QUORATE_PATH') throw error
    }
  }
  return rows
}

/** Rows keep the order of `names`, so that a button does not move under the pointer when a job fails. */
export async function listRows<Row extends JobRow>(
  reading: Reading,
  { names, filter }: { readonly names: readonly string[]; readonly filter: string },
  rowOf: (name: string) => Row | Promise<Row>,
): Promise<Listing<Row>> {
  const wanted = names.filter((name) => matches(name, filter))
  const all = await readRows(reading, wanted, rowOf)
  const shown = new Set(all.toSorted(byUrgency).slice(0, maxRows))
  return { rows: all.filter((row) => shown.has(row)), hasMore: wanted.length > maxRows }
}

/** The status of an unknown name looks like that of an idle job. */
export function requireName(kind: string, name: string, names: readonly string[]): void {
  if (!names.includes(name)) throw new HttpError(404, `there is no ${kind} of this name`)
}

export function byUrgency(a: JobRow, b: JobRow): number {
  const rank = ({ problem }: JobRow) => (problem === undefined ? 2 : problem.tone === 'bad' ? 0 : 1)
  return rank(a) - rank(b)
}
