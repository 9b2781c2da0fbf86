/**
 * Compiles and runs the `ts` code blocks of the Markdown files and of each package's index.
 *
 * A block must run to its end, unless its fence says `ts compile-only`, or `ts three-processes` for
 * a worker that runs until it is killed.
 *
 * If the next block of the page is fenced as `text output`, the program must print exactly that.
 * There, `…` stands for any text within a line. `endings.ts` ends a program that would keep running.
 */
import assert from 'node:assert/strict'
import { type ChildProcess, execFile, spawn, spawnSync } from 'node:child_process'
import { globSync, mkdtempSync, rmSync, writeFileSync } from 'node:fs'
import { join, resolve } from 'node:path'
import { promisify } from 'node:util'
import { uniqueCluster } from '@quorate/test-support/peers'
import { startLimitMs } from '@quorate/test-support/processes/peer-process'
import { timeScale, until } from '@quorate/test-support/until'
import { command } from '@quorate/tools/command'
import { withAssumedPeer } from './assumed-peer.ts'
import { endingOf } from './endings.ts'
import { pages, read } from './markdown.ts'

interface Example {
  readonly path: string
  readonly line: number
  /** The word after `ts` in the fence, or `program` if there is none. */
  readonly kind: string
  readonly code: string
  /** What the page says that the program prints. */
  readonly output: string | undefined
}

interface Worker {
  readonly child: ChildProcess
  output: string
}

/** Private packages. Applications use their code, if at all, through `quorate`. */
const withoutExample =
  /^packages\/(tools|bench|test-support|peer|inspect|cli|dashboard|metrics|gateway|socket-io|testing)\//

/** The temporary folder of each package. */
const folders = new Map<string, string>()
const runs = new Map<Example, Promise<string>>()
const indexes = globSync('packages/*/src/{,cluster/,world/}index.ts').map((path) =>
  path.replaceAll('\\', '/'),
)
const examples = [
  ...pages.flatMap((path) => examplesIn(path, read(path))),
  ...indexes.flatMap((path) => examplesIn(path, packageDocumentation(path))),
]

/** The doc comment at the top of an index, without its stars. */
function packageDocumentation(path: string): string {
  const text = read(path)
  return text.slice(0, text.indexOf('*/')).replaceAll(/^ \* ?/gm, '')
}

function examplesIn(path: string, text: string): Example[] {
  return [...text.matchAll(/^```ts(?: (.+))?\n([\s\S]*?)^```$/gm)].map((match) => {
    const [block, kind = 'program', shown = ''] = match
    const above = text.slice(0, match.index)
    const code = withAssumedPeer(shown, above)
    const line = above.split('\n').length
    const after = text.slice(match.index + block.length)
    const output = outputShownIn(after)
    const ending =
      kind === 'program' && path.startsWith('docs/') ? endingOf(code, after, output) : ''
    return { path, line, code: code + ending, kind, output }
  })
}

/** The contents of the first block in `text`, if that block is a program's output. */
function outputShownIn(text: string): string | undefined {
  const [, fence, contents] = /^```(.*)\n([\s\S]*?)^```$/m.exec(text) ?? []
  return fence === 'text output' ? contents : undefined
}

function patternOf(output: string): RegExp {
  const literals = output.split('…').map((part) => part.replaceAll(/[\\^$.*+?()[\]{}|]/g, '\\$&'))
  return new RegExp(`^${literals.join('.*')}$`)
}

function examplesOfKind(kind: string): Example[] {
  return examples.filter((example) => example.kind === kind)
}

/**
 * A package's example is written into that package, so it can import only its dependencies. An
 * example that imports `quorate` is an application, and so is each example of the recipes.
 */
function fileOf({ path, line, code }: Example): string {
  const [own] = /^packages\/(?!recipes\/)[^/]+/.exec(path) ?? []
  const home = own === undefined || code.includes("from 'quorate") ? 'test' : own
  const folder = folders.get(home) ?? mkdtempSync(join(home, '.examples-'))
  folders.set(home, folder)
  return join(folder, `${path.replaceAll(/[/.]/g, '-')}-${line}.ts`)
}

/** Gives the example a cluster and a port of its own, so that it does not meet other tests. */
function isolated(code: string): string {
  return code
    .replaceAll(/cluster: '(orders|shop)'/g, `cluster: '${uniqueCluster('example')}'`)
    .replaceAll(/server\.listen\(\d+\)/g, "server.listen(0, '127.0.0.1')")
}

/** The programs share a compile cache, because loading the sources takes most of their time. */
function environment(): NodeJS.ProcessEnv {
  const cache = resolve(folders.get('test') ?? '', 'compiled')
  return { ...process.env, FORCE_COLOR: '0', NODE_COMPILE_CACHE: cache }
}

/** Starts the program unless it was started before, and resolves with what it printed. */
function outputOf(example: Example): Promise<string> {
  // This only ends a program that hangs. The simulator's examples compute for seconds, on a shared core.
  const options = { env: environment(), timeout: 120_000 * timeScale }
  const run =
    runs.get(example) ??
    promisify(execFile)(process.execPath, [fileOf(example)], options).then(({ stdout }) => stdout)
  runs.set(example, run)
  return run
}

function startWorker(file: string): Worker {
  const child = spawn(process.execPath, [file], {
    env: environment(),
    stdio: ['ignore', 'pipe', 'inherit'],
  })
  const worker = { child, output: '' }
  child.stdout.setEncoding('utf8').on('data', (text: string) => {
    worker.output += text
  })
  return worker
}

/** How many workers the latest list has, as the tutorial or the README prints it. */
function listedBy({ output }: Worker): number {
  const [, list] = [...output.matchAll(/^(?:\d+: \S+ leads|online:) (.*)\n/gm)].at(-1) ?? []
  return list ? list.split(', ').length : 0
}

describe('examples in the documentation', function () {
  this.timeout(150_000)
  const workers: Worker[] = []

  async function addWorker(example: Example): Promise<Worker> {
    const worker = startWorker(fileOf(example))
    workers.push(worker)
    await until('the worker lists itself', () => listedBy(worker) > 0, startLimitMs)
    return worker
  }

  before(() => {
    for (const example of examples) writeFileSync(fileOf(example), isolated(example.code))
  })

  afterEach(() => {
    for (const { child } of workers.splice(0)) child.kill('SIGKILL')
  })

  after(async () => {
    await Promise.allSettled(runs.values())
    for (const folder of folders.values()) rmSync(folder, { recursive: true })
  })

  it('exist in the README, the tutorial and every package that has an API', () => {
    const expected = pages
      .filter((path) => /^(README\.md|docs\/tutorial\/|packages\/)/.test(path))
      .filter((path) => !withoutExample.test(path))
    const missing = [...expected, 'packages/quorate/src/index.ts'].filter(
      (path) => !examples.some((example) => example.path === path),
    )
    assert.deepEqual(missing, [])
  })

  it('are all of a known kind', () => {
    const kinds = ['program', 'compile-only', 'three-processes']
    const unknown = examples.filter(({ kind }) => !kinds.includes(kind))
    assert.deepEqual(unknown, [])
  })

  it('show only output that a program is checked against', () => {
    const checked = examplesOfKind('program').filter(({ output }) => output !== undefined)
    const unchecked = pages.filter(
      (page) =>
        read(page).split('\n```text output\n').length - 1 !==
        checked.filter(({ path }) => path === page).length,
    )
    assert.deepEqual(unchecked, [])
  })

  it('compile', () => {
    const project = join(folders.get('test') ?? '', 'tsconfig.json')
    const config = {
      extends: '../../tsconfig.base.json',
      compilerOptions: { types: ['node'] },
      files: examples.map((example) => resolve(fileOf(example))),
    }
    writeFileSync(project, JSON.stringify(config))
    const { stdout, status } = spawnSync(...command('tsc', ['--project', project]), {
      encoding: 'utf8',
    })
    assert.equal(stdout, '')
    assert.equal(status, 0)
  })

  const programs = examplesOfKind('program')
  for (const [i, example] of programs.entries()) {
    it(`${example.path}:${example.line} runs to its end`, async () => {
      // Programs mostly wait, so once the cache is filled, the next one starts beside this one.
      // Its own test reports its failure.
      const next = programs[i + 1]
      if (next !== undefined && runs.size > 0) outputOf(next).catch(() => {})
      const printed = await outputOf(example)
      if (example.output !== undefined) assert.match(printed, patternOf(example.output))
    })
  }

  for (const example of examplesOfKind('three-processes')) {
    it(`${example.path}:${example.line} lists three workers, and two after a kill`, async () => {
      for (let i = 0; i < 3; i++) workers.push(startWorker(fileOf(example)))
      await until(
        'three workers',
        () => workers.every((worker) => listedBy(worker) === 3),
        startLimitMs,
      )
      const [killed, ...survivors] = workers
      killed?.child.kill('SIGKILL')
      for (const worker of survivors) await until('two workers', () => listedBy(worker) === 2)
    })

    it(`${example.path}:${example.line} lists the survivor after the first process is killed`, async () => {
      const first = await addWorker(example)
      const second = await addWorker(example)
      // The first process is the only voter, so the second recovers the cluster in a new session.
      first.child.kill('SIGKILL')
      await until('one worker', () => listedBy(second) === 1, 30_000)
      const third = await addWorker(example)
      await until('two workers', () => listedBy(second) === 2 && listedBy(third) === 2)
    })

    it(`${example.path}:${example.line} lists a process again after a long pause`, async () => {
      const first = await addWorker(example)
      const paused = await addWorker(example)
      await until('two workers', () => listedBy(first) === 2)
      paused.child.kill('SIGSTOP')
      await until('its session ends', () => listedBy(first) === 1, 30_000)
      paused.child.kill('SIGCONT')
      await until('two workers', () => listedBy(first) === 2 && listedBy(paused) === 2)
    })
  }
})
