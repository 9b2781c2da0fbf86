/** `FAILING_POINTS=1000` tries every call of most kinds, instead of a sample. */
import assert from 'node:assert/strict'
import { execFileSync, spawnSync } from 'node:child_process'
import { mkdirSync, writeFileSync } from 'node:fs'
import { join } from 'node:path'
import { freshDirectory, removeAll } from './support/directories.ts'

const source = join(import.meta.dirname, 'support/failing-disk.c')
const program = join(import.meta.dirname, '../programs/failing-disk-user.ts')
const samples = { sync: 12, write: 4, read: 8, open: 6, close: 3, name: 4, list: 4, any: 4 }

describe('a disk that fails while the store opens, writes, compacts or closes', function () {
  const timeout = process.env.FAILING_POINTS ? 3_600_000 : 180_000
  this.timeout(timeout)
  let folder: string

  before(function () {
    if (process.platform !== 'linux') this.skip()
    folder = freshDirectory()
    mkdirSync(folder)
    execFileSync('gcc', ['-shared', '-fPIC', '-o', join(folder, 'failing.so'), source, '-ldl'])
  })

  after(removeAll)

  for (const [kind, sample] of Object.entries(samples)) {
    it(`neither ends the process nor loses a write: ${kind} calls`, () => {
      const env = {
        ...process.env,
        LD_PRELOAD: join(folder, 'failing.so'),
        FAILING_PLAN: join(folder, 'plan'),
        FAILING_FOLDER: join(folder, kind),
      }
      writeFileSync(env.FAILING_PLAN, Buffer.alloc(32))
      const args = [program, kind, process.env.FAILING_POINTS ?? String(sample)]
      const run = spawnSync(process.execPath, args, { env, timeout, encoding: 'utf8' })
      const last = run.stdout.trim().split('\n').at(-1)
      assert.equal(run.signal ?? run.status, 0, `${run.signal} when ${last}\n${run.stderr}`)
    })
  }
})
