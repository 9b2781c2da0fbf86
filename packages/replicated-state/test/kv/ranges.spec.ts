/** Ranges of children and pages of a subtree equal the same part of a full, sorted listing. */
import assert from 'node:assert/strict'
import * as fc from 'fast-check'
import { readSubtree } from '../../src/kv/subtree.ts'
import { Tree } from '../../src/kv/tree.ts'

function treeOf(paths: readonly string[], value = new Uint8Array(0)): Tree {
  const tree = new Tree()
  const kind = { owner: undefined, isContainer: false, ttlMs: undefined, expiresAt: undefined }
  for (const path of paths) tree.put({ path, value, version: 1, revision: 1, ...kind })
  return tree
}

const maybe = <T>(arbitrary: fc.Arbitrary<T>) => fc.option(arbitrary, { nil: undefined })

describe('ranges', () => {
  it('of children are right across blocks, after insertions and deletions in any order', async () => {
    const all = Array.from({ length: 3_000 }, (_, i) => `${(i * 7_919) % 3_001}`)
    const tree = treeOf(all.map((name) => `/a/${name}`))
    const isKept = (name: string) => !name.startsWith('1') && !name.endsWith('3')
    for (const name of all) if (!isKept(name)) tree.remove(`/a/${name}`)
    const names = all.filter(isKept).sort()
    const bound = maybe(fc.nat(3_000).map(String))
    const anyRange = fc.record({
      after: bound,
      before: bound,
      limit: maybe(fc.nat(900)),
      reverse: fc.boolean(),
    })
    const property = fc.property(anyRange, (range) => {
      const { after = '', before = 'z', limit, reverse } = range
      const between = names.filter((name) => name > after && name < before)
      assert.deepEqual(
        tree.children('/a', range),
        (reverse ? between.toReversed() : between).slice(0, limit),
      )
      assert.equal(tree.countChildren('/a', range), between.length)
    })
    await fc.assert(property, { seed: 1 })
  })

  it('of a subtree follow the order of a watch snapshot', async () => {
    // '-' sorts before the slash, so the order differs from that of the paths as strings.
    const anyPath = fc
      .array(fc.constantFrom('a', 'a-', 'b'), { minLength: 1, maxLength: 3 })
      .map((names) => `/${names.join('/')}`)
    const anyRange = fc.record({
      after: maybe(anyPath),
      before: maybe(anyPath),
      limit: fc.integer({ min: 1, max: 9 }),
      recursive: fc.boolean(),
    })
    const property = fc.property(
      fc.array(anyPath, { minLength: 10, maxLength: 30 }),
      fc.constantFrom('/', '/a', '/a-/b'),
      anyRange,
      (paths, top, range) => {
        const { after, before, limit, recursive } = range
        const bounds = [after, before].filter((bound) => bound !== undefined)
        const order = treeOf([...paths, ...bounds])
          .entries('/', true)
          .entries.map(({ path }) => path)
        const tree = treeOf(paths)
        const between = tree.entries(top, recursive).entries.filter(({ path }) => {
          const at = order.indexOf(path)
          return (
            at > order.indexOf(after ?? '') && (before === undefined || at < order.indexOf(before))
          )
        })
        assert.deepEqual(readSubtree(tree, top, range), {
          entries: between.slice(0, limit),
          hasMore: between.length > limit,
        })
      },
    )
    await fc.assert(property, { seed: 1, numRuns: 500 })
  })

  it('of a subtree cover a wide level, and end early when the values are large', () => {
    const paths = Array.from({ length: 600 }, (_, i) => `/a/${i}`)
    const read = (tree: Tree) => readSubtree(tree, '/a', { limit: 1_000, recursive: true })
    assert.deepEqual(
      read(treeOf(paths)).entries.map(({ path }) => path),
      paths.toSorted(),
    )
    const { entries, hasMore } = read(treeOf(paths, new Uint8Array(2 ** 20)))
    assert.deepEqual([entries.length, hasMore], [16, true])
  })
})
