import assert from 'node:assert/strict'
import { spawnSync } from 'node:child_process'
import { createRequire } from 'node:module'
import { join } from 'node:path'

const mocha = createRequire(import.meta.url).resolve('mocha/bin/mocha.js')
const fixture = join(import.meta.dirname, 'leftovers-fixture.ts')

describe('a test that fails without cleaning up', function () {
  this.timeout(60_000)

  it('neither hangs the run nor leaves a process', () => {
    const { status, stdout } = spawnSync(process.execPath, [mocha, fixture], {
      encoding: 'utf8',
      timeout: 50_000,
    })
    assert.equal(status, 1, stdout)
    assert.match(stdout, /1 passing.*\n +1 failing/)
    const pid = Number(/child (\d+)/.exec(stdout)?.[1])
    assert.throws(() => process.kill(pid, 0), { code: 'ESRCH' })
  })
})
