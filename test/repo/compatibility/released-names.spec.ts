import assert from 'node:assert/strict'
import { mkdtempSync, readFileSync, rmSync } from 'node:fs'
import { tmpdir } from 'node:os'
import { join } from 'node:path'
import { isBefore, versions } from '@quorate/test-support/released'
import { root } from '@quorate/tools/root.js'
import { errorCodesIn } from './error-codes.ts'
import { ExportedNames, entryPointsIn } from './exported-names.ts'
import { newNames, newNamesPath } from './new-names.ts'
import { recordOf } from './records.ts'
import { writeShippedDeclarations } from './shipped-declarations.ts'

describe('released names', function () {
  this.timeout(180_000)
  const entryPoints = entryPointsIn(root)
  let exported: ExportedNames
  let errorCodes: string[]
  let folder: string
  let shipped: Map<string, string>

  before(async () => {
    folder = mkdtempSync(join(tmpdir(), 'quorate-declarations-'))
    shipped = await writeShippedDeclarations(root, folder)
    exported = new ExportedNames([...entryPoints.values(), ...shipped.values()])
    errorCodes = errorCodesIn(root)
  })

  after(() => {
    exported?.[Symbol.dispose]()
    rmSync(folder, { recursive: true })
  })

  it('new-names.txt lists each name that no release has', () => {
    const listed = readFileSync(newNamesPath, 'utf8').split(/\r?\n/).filter(Boolean)
    const added = newNames(exported, shipped)
    assert.deepEqual(
      {
        unlisted: added.filter((line) => !listed.includes(line)),
        gone: listed.filter((line) => !added.includes(line)),
      },
      { unlisted: [], gone: [] },
      'mark a name @internal if users do not need it, then run: node packages/tools/src/run.js test/repo/compatibility/record.ts',
    )
  })

  for (const version of versions) {
    const record = recordOf(version)
    // These records also have `@internal` members, which no declaration has shipped.
    const isFromSources = isBefore(version, '0.7.0')

    for (const [entryPoint, names] of Object.entries(record.names)) {
      it(`${entryPoint} still has the exports and members that ${version} added`, () => {
        const file = entryPoints.get(entryPoint)
        assert.ok(file, `${entryPoint} is no longer published`)
        const missing = names.filter((name) => !exported.has(file, name))
        assert.deepEqual(missing, [])
      })
    }

    it(`the package still declares the exports that ${version} added`, () => {
      const missing = Object.entries(record.names).flatMap(([entryPoint, names]) => {
        if (isFromSources && !entryPoint.startsWith('quorate')) return []
        const file = shipped.get(entryPoint)
        assert.ok(file, `${entryPoint} has no declarations`)
        return names
          .filter((name) => !(isFromSources && name.includes('.')))
          .filter((name) => !exported.has(file, name))
      })
      assert.deepEqual(missing, [])
    })

    it(`the error codes that ${version} added still exist`, () => {
      const missing = record.errorCodes.filter((code) => !errorCodes.includes(code))
      assert.deepEqual(missing, [])
    })
  }
})
