/**
 * Proves that the checkers work. For each invariant, a mutation of the production code violates it
 * in some run. With that invariant's checker disabled, no other checker notices it until the run
 * ends, or until a scenario's own assertion fails. Without the mutation,
 * the run satisfies every invariant.
 */
import assert from 'node:assert/strict'
import { once } from 'node:events'
import { readFileSync } from 'node:fs'
import { Worker } from 'node:worker_threads'
import { invariants } from '../src/checkers/invariants.ts'
import { mutate } from './mutations/mutate.ts'
import { run, type Search } from './mutations/search.ts'
import { mutations } from './mutations/tables/all.ts'

describe('mutations: each invariant has a checker that alone detects its violation', () => {
  it('every invariant has a mutation and a row in the architecture table', () => {
    const alone = mutations.filter(({ alsoSeenBy }) => alsoSeenBy === undefined)
    assert.deepEqual(
      [...new Set(alone.map(({ invariant }) => invariant))].sort(),
      [...invariants].sort(),
    )
    const page = readFileSync(
      new URL('../../../docs/explanation/architecture.md', import.meta.url),
      'utf8',
    )
    const table = page.slice(page.indexOf('## Invariants'), page.indexOf('## Design decisions'))
    assert.deepEqual(new Set(table.match(/\b[A-Z]\d\b/g)), new Set(invariants))
  })

  it('the README names every invariant', () => {
    const readme = readFileSync(new URL('../README.md', import.meta.url), 'utf8')
    const named = [...readme.matchAll(/^\| (\w\d) +\| `[\w-]+\.ts` +\| (.*?) +\|$/gm)]
    assert.deepEqual(
      named.map(([, invariant, name]) => `${invariant}: ${name}`),
      mutations.map(({ invariant, name, alsoSeenBy }) => {
        return `${invariant}: ${name}${alsoSeenBy === undefined ? '' : ` (${alsoSeenBy.join(', ')})`}`
      }),
    )
  })

  it('every edit matches the current code', () => {
    const outdated = mutations.flatMap(({ name, edits }) => {
      try {
        for (const { file } of edits) {
          mutate(file, readFileSync(new URL(`../../${file}`, import.meta.url), 'utf8'), edits)
        }
        return []
      } catch (error) {
        return `${name}: ${error}`
      }
    })
    assert.deepEqual(outdated, [])
  })

  for (const row of mutations) {
    const { invariant, name, edits } = row
    it(`${invariant}: ${name}`, async () => {
      const program = new URL('./mutations/search-thread.ts', import.meta.url)
      const thread = new Worker(program, { workerData: { name, edits } })
      const [{ seed, misses }] = (await once(thread, 'message')) as [Search]
      await thread.terminate()
      assert.ok(seed !== undefined, `no run shows the bug; the reports were: ${misses.join(' ')}`)
      const failure = run(row, seed, [])
      assert.equal(failure, undefined, `seed ${seed} fails without the bug: ${failure?.text}`)
    }).timeout(600_000)
  }
})
