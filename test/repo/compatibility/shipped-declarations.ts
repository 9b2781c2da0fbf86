/** The declarations that the package `quorate` ships. Unlike the sources, they lack what is `@internal`. */
import assert from 'node:assert/strict'
import { writeFileSync } from 'node:fs'
import { join } from 'node:path'
import { compile } from '@quorate/tools/packaging/compile'
import { copyTypes } from '@quorate/tools/packaging/types'
import { entryPointsOf, shippedPackages } from '@quorate/tools/workspace'

/** Writes them into an empty folder, as the build does. Returns the file of each entry point. */
export async function writeShippedDeclarations(folder: string): Promise<Map<string, string>> {
  const packages = shippedPackages()
  const main = packages.find(({ manifest }) => manifest.name === 'quorate')
  assert.ok(main)
  await compile(
    folder,
    packages.map(({ path }) => join(path, 'src')),
  )
  const inside = packages.filter((one) => one !== main)
  copyTypes(main, { compiled: folder, to: join(folder, 'dist'), inside })
  writeFileSync(join(folder, 'package.json'), JSON.stringify({ type: 'module' }))
  return new Map(entryPointsOf(main).map(([name, { types }]) => [name, join(folder, types)]))
}
