/** `npm run bench -- pages FILE…` does what `--write` does, with the samples of earlier runs. */
import { readFileSync } from 'node:fs'
import { argumentsOrExit } from '../harness/usage.ts'
import { publish } from './report/pages.ts'
import { joined, type SavedRun } from './report/saved-run.ts'

publish(argumentsOrExit(readRuns, 'npm run bench -- pages FILE…'))

function readRuns(files: readonly string[]): SavedRun {
  const [first, ...later] = files.map((file) => {
    const run = JSON.parse(readFileSync(file, 'utf8')) as SavedRun
    if (!Array.isArray(run.measured)) throw new Error(`${file} has no samples of a comparison`)
    return run
  })
  if (first === undefined) throw new Error('pass the file that a comparison named at its start')
  return joined(first, later)
}
