import assert from 'node:assert/strict'
import { mkdirSync, mkdtempSync, rmSync, writeFileSync } from 'node:fs'
import { tmpdir } from 'node:os'
import { join } from 'node:path'
import { adviceOn, keep, unsettled } from '../../src/program/failed-seeds.ts'

describe('every seed that has failed', () => {
  it('has become a scenario', () => {
    const advice = unsettled().map(adviceOn)
    assert.ok(advice.length === 0, advice.join('\n'))
  })
})

describe('a failed seed', () => {
  const failed = { seed: 7, commit: 'abc', failure: 'A1: two holders' }
  let repository = ''

  beforeEach(() => {
    repository = mkdtempSync(join(tmpdir(), 'quorate-seeds-'))
    mkdirSync(join(repository, 'packages/simulator'), { recursive: true })
    writeFileSync(join(repository, 'packages/simulator/failed-seeds.json'), '[]')
  })
  afterEach(() => rmSync(repository, { recursive: true }))

  it('is kept once, beside those of other commits', () => {
    const later = { ...failed, commit: 'def' }
    for (const one of [failed, later, failed]) keep(one, repository)
    assert.deepEqual(unsettled(repository), [failed, later])
  })

  it('is settled only while the scenario that it names exists', () => {
    keep({ ...failed, keptIn: 'lists.ts', keptAs: 'a delisted leader stops' }, repository)
    assert.equal(unsettled(repository).length, 1)
    writeFileSync(join(repository, 'lists.ts'), "name: 'a delisted leader stops'")
    assert.equal(unsettled(repository).length, 0)
    writeFileSync(join(repository, 'lists.ts'), "name: 'a listed leader goes on'")
    assert.equal(unsettled(repository).length, 1)
  })
})
