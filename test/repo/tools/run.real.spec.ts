/** The runner behind the root's scripts must be invisible: to its caller, it is the program. */
import assert from 'node:assert/strict'
import { spawn, spawnSync } from 'node:child_process'
import { once } from 'node:events'
import { mkdtempSync, rmSync, symlinkSync } from 'node:fs'
import { tmpdir } from 'node:os'
import { join } from 'node:path'
import { trackProcess } from '@quorate/test-support/leftovers'

const runner = 'packages/tools/src/run.js'
const { QUORATE_NODE: _, NODE_OPTIONS: __, ...env } = process.env
const starts = {
  'the runner': [runner],
  'the runner without execve, as on Windows': [
    '--import=data:text/javascript,delete process.execve',
    runner,
  ],
}

for (const [title, start] of Object.entries(starts)) {
  describe(title, function () {
    this.timeout(120_000)
    const run = (args: string[], more: NodeJS.ProcessEnv = {}) =>
      spawnSync(process.execPath, [...start, ...args], {
        encoding: 'utf8',
        env: { ...env, ...more },
      })

    it('passes arguments and the exit code through', () => {
      const program = 'console.log(JSON.stringify(process.argv.slice(1))); process.exitCode = 7'
      const args = ['two words', '--flag', '"*"', '']
      const { status, stdout } = run(['--eval', program, ...args])
      assert.deepEqual({ status, args: JSON.parse(stdout) }, { status: 7, args })
    })

    it('passes a signal to the program, and waits for its cleanup', async function () {
      if (process.platform === 'win32') this.skip()
      const program = `process.on('SIGTERM', () => process.exit(9)); process.stdin.resume(); console.log()`
      const child = spawn(process.execPath, [...start, '--eval', program], { env })
      trackProcess(child)
      await once(child.stdout, 'data')
      child.kill('SIGTERM')
      assert.deepEqual(await once(child, 'exit'), [9, null])
    })

    it('ends by the signal that ended the program', function () {
      if (process.platform === 'win32') this.skip()
      assert.equal(run(['--eval', `process.kill(process.pid, 'SIGTERM')`]).signal, 'SIGTERM')
    })

    it('runs the pinned Node', () => {
      assert.match(run(['--version']).stdout, /^v26\./)
    })

    it('runs the Node in QUORATE_NODE, also for child processes', function () {
      if (process.platform === 'win32') this.skip()
      const folder = mkdtempSync(join(tmpdir(), 'quorate-runner-'))
      try {
        const QUORATE_NODE = join(folder, 'node')
        symlinkSync(process.execPath, QUORATE_NODE)
        const program = `child_process.execSync('command -v node', { stdio: 'inherit' })`
        const { stdout, stderr } = run(['--eval', program], { QUORATE_NODE })
        assert.equal(stdout.trim(), QUORATE_NODE, stderr)
      } finally {
        rmSync(folder, { recursive: true })
      }
    })
  })
}

describe('npm run bench', function () {
  this.timeout(60_000)
  const bench = (...args: string[]) =>
    spawnSync(process.execPath, ['packages/bench/src/main.ts', ...args], { encoding: 'utf8' })

  it('lists the names if the name is unknown', () => {
    const { status, stderr } = bench('founding')
    assert.equal(status, 2)
    assert.match(stderr, /no benchmark "founding".*compare, bootstrap, breadth, express/)
  })

  it('passes the arguments after the name to that benchmark', () => {
    assert.match(bench('transfer', '0').stderr, /bench -- transfer \[trials\]/)
  })

  it('passes arguments without a name to the comparison', () => {
    assert.match(bench('--repetitions', '0').stderr, /--repetitions 0: not a whole number/)
  })
})
