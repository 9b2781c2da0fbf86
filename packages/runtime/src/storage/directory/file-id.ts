import { stat } from 'node:fs/promises'

/** Tells the file at a path from its copies. No other file gets this id while the file is open. */
export async function fileIdOf(path: string): Promise<string> {
  const { dev, ino } = await stat(path, { bigint: true })
  return `${dev} ${ino}`
}
