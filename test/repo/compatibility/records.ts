/** Reads the files in `releases`, which `record.ts` writes. Never edit one to make a test pass. */
import { readFileSync } from 'node:fs'
import { join } from 'node:path'
import type { Version } from '@quorate/test-support/released'
import type { Probed } from './probe.ts'

/** What a release added to the releases before it. */
export interface ReleaseRecord extends Probed {
  /** By entry point, in the notation of `exported-names.ts`. */
  readonly names: Readonly<Record<string, readonly string[]>>
  readonly errorCodes: readonly string[]
}

export function recordPath(version: Version): string {
  return join(import.meta.dirname, 'releases', `${version}.json`)
}

export function recordOf(version: Version): ReleaseRecord {
  return JSON.parse(readFileSync(recordPath(version), 'utf8'))
}
