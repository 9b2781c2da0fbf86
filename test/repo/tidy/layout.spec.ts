/** The shape of the tree. Import cycles between files are left to Biome's `noImportCycles`. */
import assert from 'node:assert/strict'
import { globSync, readFileSync } from 'node:fs'

/** The names of the packages that each package depends on. */
type Graph = ReadonlyMap<string, readonly string[]>

describe('tidy: layout', () => {
  it('no package depends on itself, not even through its tests', () => {
    const graph = workspaceGraph()
    assert.ok(graph.get('quorate')?.includes('@quorate/cluster'))
    assert.deepEqual(packagesInCycles(graph), [])
  })
})

/** Manifests are enough, because `imports.spec.ts` checks that they declare every import. */
function workspaceGraph(): Graph {
  return new Map(
    globSync('{packages/*,examples/*,test}/package.json').map((path) => {
      const { name, dependencies, devDependencies, peerDependencies } = JSON.parse(
        readFileSync(path, 'utf8'),
      )
      const names = Object.keys({ ...dependencies, ...devDependencies, ...peerDependencies })
      return [name, names.filter((other) => !isReExport(name, other))]
    }),
  )
}

/**
 * The entry point `quorate/recipes` re-exports `@quorate/recipes`, which builds on `quorate`. The
 * import table keeps every other file of `quorate` from importing recipes.
 */
function isReExport(name: string, dependency: string): boolean {
  return name === 'quorate' && dependency === '@quorate/recipes'
}

function packagesInCycles(graph: Graph): string[] {
  return [...graph.keys()].filter((name) => {
    const reached = new Set(graph.get(name))
    // Iterating over a set also visits what is added meanwhile.
    for (const one of reached) for (const next of graph.get(one) ?? []) reached.add(next)
    return reached.has(name)
  })
}
