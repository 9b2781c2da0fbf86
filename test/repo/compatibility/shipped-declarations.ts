/** The declarations that the packages ship. Unlike the sources, they lack what is `@internal`. */
import assert from 'node:assert/strict'
import { writeFileSync } from 'node:fs'
import { join } from 'node:path'
import { compile } from '@quorate/tools/packaging/compile'
import { copyTypes } from '@quorate/tools/packaging/types'
import { allPackages, shippedPackages } from '@quorate/tools/workspace'
import { entryPointsIn } from './exported-names.ts'

/**
 * Writes the declarations of a checkout into an empty folder, as the build does. Returns the file of
 * each published entry point.
 */
export async function writeShippedDeclarations(
  checkout: string,
  folder: string,
): Promise<Map<string, string>> {
  const shipped = shippedPackages().map(({ path }) => path)
  const packages = allPackages(checkout).filter(({ path }) => shipped.includes(path))
  const main = packages.find(({ manifest }) => manifest.name === 'quorate')
  assert.ok(main)
  const sources = packages.map(({ path }) => join(path, 'src'))
  await compile(folder, sources, checkout)
  const inside = packages.filter((one) => one !== main)
  const modules = copyTypes(main, { compiled: folder, to: join(folder, 'dist'), checkout, inside })
  writeFileSync(join(folder, 'package.json'), JSON.stringify({ type: 'module' }))
  const published = entryPointsIn(checkout)
  return new Map(
    [...modules]
      .filter(([name]) => published.has(name))
      .map(([name, module]) => [name, module.replace(/\.js$/, '.d.ts')]),
  )
}
