/** Reads the names in the key tree one page at a time, so that a large level costs no long step. */
import type { Reading } from './pacer.ts'

export interface Range {
  readonly prefix?: string | undefined
  readonly after?: string | undefined
}

const pageSize = 256

export function namesBelow({ peer }: Reading, path: string, range: Range, limit: number) {
  const { prefix = '', after = '' } = range
  const { names } = peer.state.local.children(path)
  return names.filter((name) => name > after && name.startsWith(prefix)).slice(0, limit)
}

/** Yields every name below `path` in order. Keys may come and go between two names. */
export async function* eachName(reading: Reading, path: string): AsyncGenerator<string> {
  let names: readonly string[] = []
  do {
    names = namesBelow(reading, path, { after: names.at(-1) }, pageSize)
    for (const name of names) {
      await reading.pace()
      yield name
    }
  } while (names.length === pageSize)
}
