import { stat } from 'node:fs/promises'
import { asOwnRequest } from '../../exit/own-requests.ts'

/** Tells the file at a path from its copies. No other file gets this id while the file is open. */
export async function fileIdOf(path: string): Promise<string> {
  const { dev, ino } = await asOwnRequest(() => stat(path, { bigint: true }))
  return `${dev} ${ino}`
}
