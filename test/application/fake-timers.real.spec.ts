/** Runs on the built packages, because the build is what gives the bundled libraries real time. */
import { execFile } from 'node:child_process'
import { mkdtempSync, rmSync } from 'node:fs'
import { tmpdir } from 'node:os'
import { join } from 'node:path'
import { promisify } from 'node:util'
import { timeScale } from '@quorate/test-support/until'
import { build } from '@quorate/tools/build'
import type { Scenario } from './fake-timers-program.ts'

const run = promisify(execFile)
const program = 'test/application/fake-timers-program'
const limitMs = 40_000 * timeScale

describe('peers in an application that fakes time', function () {
  this.timeout(2 * limitMs)
  let directory = ''

  before(async () => {
    directory = mkdtempSync(join(tmpdir(), 'quorate-fake-timers-'))
    await build(directory, [`${program}.ts`])
  })

  after(() => rmSync(directory, { recursive: true, force: true }))

  const scenarios: readonly Omit<Scenario, 'directory'>[] = [
    { kind: 'node:test', installed: 'before the import', worker: false },
    { kind: 'node:test', installed: 'while the peers run', worker: false },
    { kind: 'node:test', installed: 'after the import', worker: true },
    { kind: 'fake-timers', installed: 'before the import', worker: false },
    { kind: 'fake-timers', installed: 'after the import', worker: false },
    { kind: 'fake-timers', installed: 'before the import', worker: true },
  ]
  for (const scenario of scenarios) {
    const { kind, installed, worker } = scenario
    const where = worker ? ', in worker threads' : ''
    it(`run on real time when the fakes of ${kind} are installed ${installed}${where}`, async () => {
      const args = [join(directory, `${program}.js`), JSON.stringify({ ...scenario, directory })]
      // Rejects with the program's failed assertion, or when the program does not end by itself.
      await run(process.execPath, args, { timeout: limitMs, killSignal: 'SIGKILL' })
    })
  }
})
