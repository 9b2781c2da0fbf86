/**
 * Edits the production code as it loads, and searches for one row's bug. It needs a thread of its
 * own, because mutated code stays loaded.
 */
import assert from 'node:assert/strict'
import { readFileSync } from 'node:fs'
import { registerHooks } from 'node:module'
import { parentPort, workerData } from 'node:worker_threads'
import { mutate } from './mutate.ts'
import type { Mutation } from './mutation.ts'

const { name, edits } = workerData as Pick<Mutation, 'name' | 'edits'>
const unloaded = new Set(edits.map(({ file }) => file))

registerHooks({
  load: (url, context, nextLoad) => {
    const file = [...unloaded].find((one) => url.endsWith(`/packages/${one}`))
    if (file === undefined) return nextLoad(url, context)
    unloaded.delete(file)
    const source = mutate(file, readFileSync(new URL(url), 'utf8'), edits)
    return { ...nextLoad(url, context), source }
  },
})

const { search } = await import('./search.ts')
const { mutations } = await import('./tables/all.ts')
const { firstFailure, measures } = await import('./measures.ts')
assert.deepEqual([...unloaded], [], 'the simulator must load every file that a mutation edits')
const measure = measures.find((row) => row.name === name)
parentPort?.postMessage(
  measure === undefined
    ? search(mutations.find((row) => row.name === name) as Mutation)
    : firstFailure(measure.scenario),
)
