/** Refuses a choice of storage that would lose data. A refusal writes nothing, so a restart is refused too. */
import { resolve } from 'node:path'
import { optionError, QuorateError } from '@quorate/kernel'
import { holdsStore } from '@quorate/runtime'
import type { ResolvedOptions } from '../options/peer-options.ts'
import { checkPlace } from '../risks/directory.ts'

/** A peer may keep its data in a directory of that name, and would then start without it. */
export async function requireNoStoreNamedMemory(): Promise<void> {
  if (!(await holdsStore('memory'))) return
  const rule = `'./memory' to keep using the store in ${resolve('memory')}; to run in memory, move that directory away`
  throw optionError('storage', 'memory', rule)
}

/** For a deployed peer. A directory that has a store must still open, so it is only a risk. */
export async function requireLastingDirectory(options: ResolvedOptions): Promise<void> {
  const { storage, voter, acceptRisks = [] } = options
  const risk = 'temporary-storage'
  if (storage === undefined || voter === false || acceptRisks.includes(risk)) return
  const directory = resolve(storage.directory)
  const finding = (await checkPlace(directory)).find(({ name }) => name === risk)
  if (finding === undefined || (await holdsStore(directory))) return
  const message = `${finding.fact}, where a restart or a deploy can delete it; check that a disk or a persistent volume is mounted there, or add '${risk}' to acceptRisks or QUORATE_ACCEPT_RISKS`
  throw new QuorateError('ERR_QUORATE_STORAGE', message, { directory, problem: 'temporary' })
}
