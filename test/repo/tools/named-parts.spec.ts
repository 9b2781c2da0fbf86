import assert from 'node:assert/strict'
import { readFileSync } from 'node:fs'
import { allTestFiles } from '@quorate/tools/testing/jobs'
import { partNameOf, partNames } from '@quorate/tools/testing/named-parts'
import { planOf } from '@quorate/tools/testing/plan'

describe('the parts of --everything', () => {
  it('have every test file', () => {
    for (const file of allTestFiles()) assert.ok(partNames.includes(partNameOf({ files: [file] })))
    const stray = { files: ['test/new/lock.real.spec.ts'] }
    assert.throws(() => partNameOf(stray), /test\/new\/lock.real.spec.ts belongs to no part/)
  })

  it('have each of its jobs exactly once, and none is empty', () => {
    const parts = partNames.map((name) => planOf(['--part', name]).jobs)
    const sorted = (jobs) => jobs.toSorted((a, b) => a.name.localeCompare(b.name))
    assert.deepEqual(sorted(parts.flat()), sorted(planOf(['--long', '--everything']).jobs))
    assert.ok(parts.every((jobs) => jobs.length > 0))
  })

  it('are refused with an unknown name, and beside a path', () => {
    assert.throws(() => planOf(['--part', 'modle']), /"modle", but must be one of .*model/)
    assert.throws(() => planOf(['--part', 'model', 'test/net']), /chooses the jobs itself/)
  })

  it('are all in the workflow, the usage and the guide', () => {
    const lists = {
      '.github/workflows/ci.yml': /'\[("core".*)\]'/,
      '.ci/run': /parts of that:(.*?)--allow-skips/s,
      'packages/tools/README.md': /^\| Part \|(.*?)\n\n/ms,
    }
    for (const [file, pattern] of Object.entries(lists)) {
      const [, list] = pattern.exec(readFileSync(file, 'utf8').replaceAll('\r', ''))
      for (const name of partNames) assert.ok(list.includes(name), `${file} lacks ${name}`)
    }
  })
})
