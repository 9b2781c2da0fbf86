/**
 * Proves that the checkers work. For each invariant, a mutation of the production code violates it
 * in a pinned seed. With that invariant's checker disabled, the same mutation goes unnoticed for
 * the whole run. Without the mutation, the seed satisfies every invariant.
 */
import assert from 'node:assert/strict'
import { readFileSync } from 'node:fs'
import { fileURLToPath } from 'node:url'
import { invariants } from '../src/checkers/invariants.ts'
import { mutate } from './mutations/mutate.ts'
import type { Mutation } from './mutations/mutation.ts'
import { type RowWorld, runClean, trySeeds } from './mutations/start.ts'
import { mutations } from './mutations/tables/all.ts'
import type { Verdict } from './mutations/verdict.ts'

const atOnce = 2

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
    for (const { edits } of mutations) {
      for (const { file } of edits) {
        const path = fileURLToPath(new URL(`../../${file}`, import.meta.url))
        mutate(file, readFileSync(path, 'utf8'), edits)
      }
    }
  })

  describe('in a separate process', function () {
    this.timeout(600_000)
    const results = new Map<Mutation, Promise<Verdict[]>>()
    const lanes: Promise<unknown>[] = Array.from({ length: atOnce }, () => Promise.resolve())

    before(() => {
      for (const [i, mutation] of mutations.entries()) {
        const lane = lanes[i % atOnce] as Promise<unknown>
        const result = lane.then(() => trySeeds(mutation, mutation.seeds, 1))
        results.set(mutation, result)
        // Report a failure in this row's test, not in a later one.
        lanes[i % atOnce] = result.catch(() => undefined)
      }
    })

    for (const mutation of mutations) {
      const { invariant, name, alsoSeenBy = [] } = mutation
      it(`${invariant}: ${name}`, async () => {
        const last = (await results.get(mutation))?.at(-1)
        assert.equal(last?.seen?.invariant, invariant, `seen: ${JSON.stringify(last?.seen)}`)
        const others = new Set(last.otherwise.map((seen) => seen.invariant))
        const text = `without ${invariant}: ${JSON.stringify(last.otherwise)}`
        assert.deepEqual([...others].sort(), alsoSeenBy.toSorted(), text)
      })
    }

    it('the same seeds satisfy every invariant without the mutations', async () => {
      const worlds: RowWorld[] = []
      for (const [row, verdicts] of results) {
        const last = (await verdicts.catch(() => [])).at(-1)
        if (last !== undefined) worlds.push({ row, seed: last.seed })
      }
      const shares = lanes.map((_, lane) => worlds.filter((_, i) => i % atOnce === lane))
      const verdicts = (await Promise.all(shares.map(runClean))).flat()
      assert.deepEqual(
        verdicts.filter(({ seen }) => seen !== null),
        [],
      )
      assert.equal(verdicts.length, mutations.length)
    })
  })
})
