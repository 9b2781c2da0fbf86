/**
 * Type-checks the source: the published packages, the simulator, the examples and the tools.
 * Tests, test support and benchmarks are not type-checked. One compiler runs on each core,
 * and none for a program that has passed with the same inputs.
 */
import { execFile } from 'node:child_process'
import { hash } from 'node:crypto'
import { globSync, mkdirSync, writeFileSync } from 'node:fs'
import { availableParallelism } from 'node:os'
import { isAbsolute, join } from 'node:path'
import { promisify } from 'node:util'
import { command } from './command.ts'
import { Passes } from './types/passes.ts'
import { type Program, programsOf } from './types/programs.ts'

const source = [
  '{packages,examples}/*/tsconfig.json',
  'packages/*/examples/tsconfig.json',
  'packages/dashboard/src/page/tsconfig.json',
]
const unchecked = ['packages/{bench,test-support}/tsconfig.json']
const cache = 'node_modules/.cache/typecheck'
const run = promisify(execFile)
const projects = globSync(source, { exclude: unchecked }).sort()
const programs = programsOf(projects)
const passes = new Passes()
const failures: string[] = []
let unchanged = 0

async function check(program: Program): Promise<void> {
  const name = join(cache, hash('sha256', program.config))
  const [config, record] = [`${name}.json`, `${name}.passed`]
  if (passes.isCurrent(record)) {
    unchanged += program.projects.length
    return
  }
  writeFileSync(config, program.config)
  const pretty = String(process.stdout.isTTY ?? false)
  const args = ['--project', config, '--pretty', pretty, '--singleThreaded', '--listFiles']
  try {
    const { stdout } = await run(...command('tsc', args), { maxBuffer: 2 ** 26 })
    passes.write(record, stdout.trim().split(/\r?\n/))
  } catch (error) {
    const { stdout = '', stderr = String(error) } = error as { stdout?: string; stderr?: string }
    const messages = stdout
      .split('\n')
      .filter((line) => !isAbsolute(line) || /\berror\b.*TS\d/.test(line))
    failures.push(`${messages.join('\n')}${stderr}`)
  }
}

async function worker(): Promise<void> {
  for (let next = programs.shift(); next !== undefined; next = programs.shift()) await check(next)
}

mkdirSync(cache, { recursive: true })
await Promise.all(Array.from({ length: availableParallelism() }, worker))
for (const failure of new Set(failures)) console.error(failure)
const result = failures.length === 0 ? 'no errors' : 'errors'
console.log(
  `Type-checked ${projects.length} projects (${unchanged} unchanged), and found ${result}.`,
)
process.exitCode = failures.length === 0 ? 0 : 1
