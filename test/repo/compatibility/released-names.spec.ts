import assert from 'node:assert/strict'
import { readFileSync } from 'node:fs'
import { basename, join } from 'node:path'
import { versions } from '@quorate/test-support/released'
import { root } from '@quorate/tools/root.js'
import { errorCodesIn } from './error-codes.ts'
import { ExportedNames, entryPointsIn } from './exported-names.ts'
import { recordOf } from './records.ts'

describe('released names', function () {
  this.timeout(180_000)
  const entryPoints = entryPointsIn(root)
  let exported: ExportedNames
  let errorCodes: string[]

  before(() => {
    exported = new ExportedNames([...entryPoints.values()])
    errorCodes = errorCodesIn(root)
  })

  after(() => exported?.[Symbol.dispose]())

  for (const version of versions) {
    const record = recordOf(version)

    for (const [entryPoint, names] of Object.entries(record.names)) {
      it(`${entryPoint} still has the exports and members that ${version} added`, () => {
        const file = entryPoints.get(entryPoint)
        assert.ok(file, `${entryPoint} is no longer published`)
        const missing = names.filter((name) => !exported.has(file, name))
        assert.deepEqual(missing, [])
      })
    }

    // The signatures are made from the shipped declarations, which leave out what is `@internal`.
    it(`the package still declares the exports that ${version} added`, () => {
      const missing = Object.entries(record.names).flatMap(([entryPoint, names]) => {
        if (!entryPoint.startsWith('quorate')) return []
        const file = join(root, 'docs/reference/signatures', `${basename(entryPoint)}.md`)
        const page = readFileSync(file, 'utf8')
        const exports = names.flatMap((name) => /^(?:type|value) (\w+)$/.exec(name)?.[1] ?? [])
        return exports.filter((name) => !page.includes(`\n### ${name}\n`))
      })
      assert.deepEqual(missing, [])
    })

    it(`the error codes that ${version} added still exist`, () => {
      const missing = record.errorCodes.filter((code) => !errorCodes.includes(code))
      assert.deepEqual(missing, [])
    })
  }
})
