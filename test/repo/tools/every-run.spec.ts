import assert from 'node:assert/strict'
import { readFileSync } from 'node:fs'
import { allTestFiles } from '@quorate/tools/testing/jobs'
import { planOf } from '@quorate/tools/testing/plan'

describe('every run of CI', () => {
  const { jobs } = planOf(['--long'])
  const files = [...planOf(['--full']).jobs, ...jobs].flatMap((job) => job.files)
  const assertHas = (wanted) =>
    assert.deepEqual(
      wanted.filter((file) => !files.includes(file)),
      [],
    )

  it('has the scenarios, new seeds and the installed tarball', () => {
    assertHas([
      'packages/simulator/test/scenarios.slow.spec.ts',
      'packages/simulator/test/new-seeds.slow.spec.ts',
      'test/repo/packaging/install/tarball.install.spec.ts',
    ])
  })

  it('opens the stored data of every format', () => {
    const readers = allTestFiles().filter((file) =>
      /\bformat-(\d|\$)/.test(readFileSync(file, 'utf8')),
    )
    assert.ok(readers.length > 1)
    assertHas(readers)
  })

  it('upgrades a cluster of the released version', () => {
    assertHas(['test/integration/upgrades/rolling-upgrade.real.spec.ts'])
  })

  it("has the recipes' chaos without sabotage, which --everything adds", () => {
    const chaos = 'packages/recipes/test/locks/chaos.slow.spec.ts'
    const { without } = jobs.find((job) => job.files.includes(chaos))
    assert.match('a token that does not grow is noticed', new RegExp(without))
    assert.ok(readFileSync(chaos, 'utf8').includes('} is noticed`'))
    const everything = planOf(['--long', '--everything']).jobs
    assert.ok(everything.every((job) => !job.without && !job.isSample))
  })
})
