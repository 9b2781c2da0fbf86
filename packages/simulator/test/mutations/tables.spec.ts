import assert from 'node:assert/strict'
import { readFileSync } from 'node:fs'
import { invariants } from '../../src/checkers/invariants.ts'
import { measures } from './measures.ts'
import { mutate } from './mutate.ts'
import { mutations } from './tables/all.ts'

describe('the tables of mutations', () => {
  it('every invariant has a mutation and a row in the architecture table', () => {
    const alone = mutations.filter(({ alsoSeenBy }) => alsoSeenBy === undefined)
    assert.deepEqual(
      [...new Set(alone.map(({ invariant }) => invariant))].sort(),
      [...invariants].sort(),
    )
    const page = readFileSync(
      new URL('../../../../docs/explanation/architecture.md', import.meta.url),
      'utf8',
    )
    const table = page.slice(page.indexOf('## Invariants'), page.indexOf('## Design decisions'))
    assert.deepEqual(new Set(table.match(/\b[A-Z]\d\b/g)), new Set(invariants))
  })

  it('every edit matches the current code', () => {
    const outdated = [...mutations, ...measures].flatMap(({ name, edits }) => {
      try {
        for (const { file } of edits) {
          mutate(file, readFileSync(new URL(`../../../${file}`, import.meta.url), 'utf8'), edits)
        }
        return []
      } catch (error) {
        return `${name}: ${error}`
      }
    })
    assert.deepEqual(outdated, [])
  })
})
