import assert from 'node:assert/strict'
import { execFileSync } from 'node:child_process'
import { commandFile } from '@quorate/test-support/command-file'

describe('a child process of a test', () => {
  it('runs the built package and its command', function () {
    // Mocha on its own runs the sources.
    if (process.env.QUORATE_TEST_CACHE === undefined) this.skip()
    const program = `for (const name of ['quorate', 'quorate/testing', '@quorate/recipes'])
      console.log(import.meta.resolve(name))`
    const output = execFileSync(process.execPath, ['--input-type=module', '--eval', program], {
      cwd: import.meta.dirname,
      encoding: 'utf8',
    })
    const files = [...output.trim().split('\n'), commandFile]
    assert.deepEqual(
      files.map((file) => /dist.single.(.*)/.exec(file)?.[1]?.replaceAll('\\', '/')),
      ['index.js', 'testing/index.js', 'recipes/index.js', 'cli/main.js'],
    )
  })
})
