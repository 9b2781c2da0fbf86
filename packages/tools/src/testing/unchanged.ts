/**
 * Lets a run leave out a slow file whose result depends on a few inputs alone, if it has passed with
 * the same inputs. `test/passed-inputs.json` holds their digests. It is in git, so that a new clone
 * benefits too. A digest that is out of date only makes the file run.
 *
 * A run of one turn is recorded as that turn. The file has passed only once both turns have.
 */
import { createHash } from 'node:crypto'
import { globSync, readFileSync, statSync, writeFileSync } from 'node:fs'
import { join, sep } from 'node:path'
import { root } from '../root.js'
import type { Job, Turn } from './jobs.ts'
import { partCount } from './parts.js'

/**
 * The simulator is deterministic, and `test/repo/tidy` checks that it imports only these packages.
 * The lock file pins their libraries and Node.js.
 */
const ofSimulator = [
  'packages/{kernel,membership,election,replicated-state,cluster,zookeeper}/{package.json,src/**}',
  'packages/kernel/testing/**',
  'packages/simulator/{package.json,src/**,test/**}',
  'pnpm-lock.yaml',
]

/** Everything in the repository that the result of each file depends on. */
const inputsOf = new Map<string, readonly string[]>([
  ['test/model/bootstrap.slow.spec.ts', ['test/model/**']],
  ['packages/simulator/test/determinism.slow.spec.ts', ofSimulator],
  ['packages/simulator/test/mutations.slow.spec.ts', ofSimulator],
  ['packages/simulator/test/scenarios.slow.spec.ts', ofSimulator],
  ['packages/simulator/test/seeds.slow.spec.ts', ofSimulator],
])

export const recordFile = 'test/passed-inputs.json'

const keyOf = (file: string, turn?: Turn) => (turn === undefined ? file : `${file}, turn ${turn}`)

export function isUnchanged(file: string, repository: string = root, turn?: Turn): boolean {
  return (
    inputsOf.has(file) && recordIn(repository)[keyOf(file, turn)] === digestOf(file, repository)
  )
}

/**
 * Records that the file, or one turn of it, has passed. `digest` is from before it ran, in case an
 * input was edited meanwhile. Returns whether the record has changed.
 */
export function recordPass(
  file: string,
  digest: string,
  repository: string = root,
  turn?: Turn,
): boolean {
  const record = { ...recordIn(repository) }
  if (!inputsOf.has(file) || [file, keyOf(file, turn)].some((key) => record[key] === digest))
    return false
  record[keyOf(file, turn)] = digest
  const turns = [keyOf(file, 1), keyOf(file, 2)]
  if (turns.every((key) => record[key] === digest)) record[file] = digest
  for (const key of turns) if (record[file] === digest || record[key] !== digest) delete record[key]
  writeFileSync(join(repository, recordFile), `${JSON.stringify(record, undefined, 2)}\n`)
  return true
}

/** Collects the jobs that pass in a run, because a file has passed only once all of its parts have. */
export class PassedParts {
  readonly #parts = new Map<string, Set<number>>()

  /** Returns whether all tests of the job's file and turn have now passed with this digest. */
  add({ files, part, turn }: Job, digest: string): boolean {
    if (part === undefined) return true
    const key = `${files} ${turn} ${digest}`
    const parts = (this.#parts.get(key) ?? new Set<number>()).add(part)
    this.#parts.set(key, parts)
    return parts.size === partCount
  }
}

function recordIn(repository: string): Readonly<Record<string, string>> {
  return JSON.parse(readFileSync(join(repository, recordFile), 'utf8'))
}

export function digestOf(file: string, repository: string = root): string {
  const paths = globSync(inputsOf.get(file) ?? [], { cwd: repository })
    .map((path) => path.replaceAll(sep, '/'))
    .filter((path) => statSync(join(repository, path)).isFile())
    .sort()
  const contents = paths.map((path) => [path, readFileSync(join(repository, path), 'utf8')])
  return createHash('sha256').update(JSON.stringify(contents)).digest('hex')
}
