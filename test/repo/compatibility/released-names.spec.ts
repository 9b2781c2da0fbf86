import assert from 'node:assert/strict'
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

    it(`the error codes that ${version} added still exist`, () => {
      const missing = record.errorCodes.filter((code) => !errorCodes.includes(code))
      assert.deepEqual(missing, [])
    })
  }
})
