/** The shape of the tree. Import cycles between files are left to Biome's `noImportCycles`. */
import assert from 'node:assert/strict'
import { globSync, readFileSync } from 'node:fs'
import { posix } from 'node:path'
import { clusterLayers, peerLayers, runtimeLayers } from './import-table.ts'
import { importsOf, sourceFiles } from './sources.ts'

/** The names of the packages that each package depends on. */
type Graph = ReadonlyMap<string, readonly string[]>

const sources = sourceFiles()

/** The one file that may import from later folders, and only types. */
const sharedTypes = 'packages/cluster/src/routing/parts.ts'

/** The packages whose README lists their folders in order. */
const shownOrders = { cluster: clusterLayers, runtime: runtimeLayers }

describe('tidy: layout', () => {
  it('no package depends on itself, not even through its tests', () => {
    const graph = workspaceGraph()
    assert.ok(graph.get('quorate')?.includes('@quorate/cluster'))
    assert.deepEqual(packagesInCycles(graph), [])
  })

  for (const [name, layers] of Object.entries({ peer: peerLayers, ...shownOrders })) {
    const files = sources.filter(({ path }) => path.startsWith(`packages/${name}/src/`))

    it(`every folder and file at the top of the ${name} has a place in its order`, () => {
      const found = new Set(files.map(({ path }) => layerOf(path)))
      assert.deepEqual([...found].sort(), layers.toSorted())
    })

    it(`no file of the ${name} imports from a later folder, not even a type`, () => {
      const rankOf = (path: string) => layers.indexOf(layerOf(path))
      const wrong = files.flatMap(({ path, text }) =>
        importsOf(path === sharedTypes ? text.replace(/^import type .*/gm, '') : text)
          .filter((specifier) => specifier.startsWith('.'))
          .filter((specifier) => rankOf(posix.join(posix.dirname(path), specifier)) > rankOf(path))
          .map((specifier) => `${path} imports ${specifier}`),
      )
      assert.deepEqual(wrong, [])
    })
  }

  for (const [name, layers] of Object.entries(shownOrders)) {
    it(`the ${name}'s README shows its order`, () => {
      const [map] = readFileSync(`packages/${name}/README.md`, 'utf8').split('\n## ')
      const firstCells = map.match(/(?<=^\| )`[^|]+/gm)
      assert.deepEqual(firstCells.join('').match(/[\w.-]+/g), layers)
    })
  }
})

/** Returns `state` for `packages/peer/src/state/watch.ts`, and `peer.ts` for `packages/peer/src/peer.ts`. */
function layerOf(path: string): string {
  return path.split('/')[3] ?? ''
}

/** Manifests are enough, because `imports.spec.ts` checks that they declare every import. */
function workspaceGraph(): Graph {
  return new Map(
    globSync('{packages/*,examples/*,test}/package.json').map((path) => {
      const { name, dependencies, devDependencies, peerDependencies } = JSON.parse(
        readFileSync(path, 'utf8'),
      )
      const names = Object.keys({ ...dependencies, ...devDependencies, ...peerDependencies })
      return [name, names]
    }),
  )
}

function packagesInCycles(graph: Graph): string[] {
  return [...graph.keys()].filter((name) => {
    const reached = new Set(graph.get(name))
    // Iterating over a set also visits what is added meanwhile.
    for (const one of reached) for (const next of graph.get(one) ?? []) reached.add(next)
    return reached.has(name)
  })
}
