import assert from 'node:assert/strict'
import { readFileSync } from 'node:fs'
import { essential, slowTestsFile, slowTestsOf } from '@quorate/tools/testing/slow-tests'

describe('the list of slow tests', () => {
  const list = JSON.parse(readFileSync(slowTestsFile, 'utf8'))

  for (const [file, [words]] of Object.entries(essential)) {
    it(`leaves npm test the test with "${words}"`, () => {
      assert.ok(readFileSync(file, 'utf8').includes(words), `${file} has lost that title`)
      assert.ok(!list[file]?.some((title) => title.includes(words)))
      assert.deepEqual(slowTestsOf([{ file, title: `peers ${words}`, seconds: 9 }]), {})
    })
  }
})
