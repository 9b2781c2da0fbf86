/** The names that this checkout ships and no release has. A file lists them, so that each shows in a diff. */
import { join } from 'node:path'
import { versions } from '@quorate/test-support/released'
import type { ExportedNames } from './exported-names.ts'
import { recordOf } from './records.ts'

export const newNamesPath = join(import.meta.dirname, 'new-names.txt')

/** Returns a line for each new name. `shipped` has the declaration file of each entry point. */
export function newNames(exported: ExportedNames, shipped: ReadonlyMap<string, string>): string[] {
  const records = versions.map(recordOf)
  const lines = [...shipped].flatMap(([entryPoint, file]) => {
    const released = new Set(records.flatMap(({ names }) => names[entryPoint] ?? []))
    const added = exported.list(file).filter((name) => !released.has(name))
    return added.map((name) => `${entryPoint}: ${name}`)
  })
  return lines.sort()
}
