/** Refuses a choice of storage that would lose data. A refusal writes nothing. */
import { resolve } from 'node:path'
import { optionError } from '@quorate/kernel'
import { holdsStore } from '@quorate/runtime'

/** A peer may keep its data in a directory of that name, and would then start without it. */
export async function requireNoStoreNamedMemory(): Promise<void> {
  if (!(await holdsStore('memory'))) return
  const rule = `'./memory' to keep using the store in ${resolve('memory')}; to run in memory, move that directory away`
  throw optionError('storage', 'memory', rule)
}
