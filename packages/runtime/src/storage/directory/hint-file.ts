/**
 * Keeps the voters' names, addresses and features in a file beside the store. The peer works without
 * them, so every failure is ignored. A copy that is set aside lacks it.
 */
import { readFile, rename, rm, writeFile } from 'node:fs/promises'
import { join } from 'node:path'
import { type HintStore, parseAddress, type VoterHint } from '@quorate/kernel'
import { isPlainIp } from '../../net/addresses.ts'

export interface HintFile extends HintStore {
  /** Resolves when the last hints are written. Later ones are ignored. */
  readonly close: () => Promise<void>
}

/** `isCopy` discards the hints: a backup that is opened for a look must not contact the live cluster. */
export async function openHintFile(directory: string, isCopy: boolean): Promise<HintFile> {
  const path = join(directory, 'hints.json')
  const draft = `${path}.new`
  if (isCopy) await rm(path, { force: true }).catch(() => {})
  let latest: readonly VoterHint[] = []
  let writing = Promise.resolve()
  let isClosed = false
  const write = async (hints: readonly VoterHint[]) => {
    if (hints !== latest) return
    await writeFile(draft, JSON.stringify(hints), { mode: 0o600, flush: true })
    await rename(draft, path)
  }
  return {
    restored: await readHints(path).catch(() => []),
    save: (hints) => {
      if (isClosed) return
      latest = hints
      writing = writing.then(() => write(hints)).catch(() => {})
    },
    close: () => {
      isClosed = true
      return writing
    },
  }
}

async function readHints(path: string): Promise<VoterHint[]> {
  const hints: unknown = JSON.parse(await readFile(path, 'utf8'))
  return Array.isArray(hints) ? hints.filter(isHint) : []
}

function isHint(hint: Partial<VoterHint> | null): hint is VoterHint {
  const { id, name, address, boot = 0, featureBits = 0 } = hint ?? {}
  if (!Number.isSafeInteger(boot) || boot < 0 || featureBits !== featureBits >>> 0) return false
  const host = typeof address === 'string' ? parseAddress(address)?.host : undefined
  return typeof id === 'string' && typeof name === 'string' && isPlainIp(host ?? '')
}
