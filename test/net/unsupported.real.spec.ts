import assert from 'node:assert/strict'
import { spawnSync } from 'node:child_process'
import process from 'node:process'

describe('a run that cannot create hosts', function () {
  this.timeout(30_000)

  for (const right of ['sys_admin', 'net_admin']) {
    it(`says so and exits with 2: root without the capability ${right}`, () => {
      const run = [process.execPath, 'test/net/main.ts', '-g', 'no test has this name']
      const args = [`--bounding-set=-${right}`, `--inh-caps=-${right}`, ...run]
      const { status, stderr } = spawnSync('setpriv', args, { encoding: 'utf8' })
      assert.equal(status, 2, stderr)
      assert.match(stderr, /^npm run test:net cannot run here: .*: .*not permitted/)
    })
  }
})
