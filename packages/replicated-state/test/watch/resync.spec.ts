import assert from 'node:assert/strict'
import { Tree } from '../../src/kv/tree.ts'
import { readForResync } from '../../src/watch/resync.ts'

describe('the keys of a large resync', () => {
  const put = (tree: Tree, path: string) =>
    tree.put({ path, value: Uint8Array.of(1), version: 1, revision: 1 } as never)

  for (const recursive of [true, false]) {
    it(`are found in slices, as they were and in the tree's order (recursive: ${recursive})`, () => {
      const tree = new Tree()
      for (const path of ['/a-', '/a', '/a/1/x', '/a/1-x', '/b/1']) put(tree, path)
      for (let i = 17_000; i > 0; i--) put(tree, `/a/${i}`)
      const expected = tree.entries('/a', recursive).entries
      const read = readForResync(tree, '/a', recursive)
      put(tree, '/a/later')
      tree.remove('/a/7')
      assert.ok([...(read.gather?.() ?? [])].length > 50)
      assert.deepEqual(read.entries, expected)
    })
  }
})
