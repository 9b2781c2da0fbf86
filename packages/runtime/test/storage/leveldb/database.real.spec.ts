import assert from 'node:assert/strict'
import { execFileSync } from 'node:child_process'
import { existsSync } from 'node:fs'
import { fileURLToPath } from 'node:url'
import { QuorateError } from '@quorate/kernel'
import { loadDatabase } from '../../../src/storage/leveldb/database.ts'
import { freshDirectory, removeAll } from '../support/directories.ts'

describe('the database that cannot be loaded', () => {
  afterEach(removeAll)

  it('is needed only for storage, which then names the fix and creates nothing', function () {
    this.timeout(30_000)
    const directory = freshDirectory()
    const program = fileURLToPath(new URL('../../programs/without-database.ts', import.meta.url))
    const output = execFileSync(process.execPath, [program, directory], { encoding: 'utf8' })
    const { code, data, message } = JSON.parse(output)
    assert.deepEqual([code, data], ['ERR_QUORATE_STORAGE', { directory, problem: 'unusable' }])
    assert.match(message, /npm install classic-level/)
    assert.ok(!existsSync(directory))
  })

  const reasons = [
    // A binary built for another C library, and one that was bundled into an application.
    'Error loading shared library ld-linux-x86-64.so.2: No such file or directory',
    'Dynamic require of "buffer" is not supported',
  ]
  for (const reason of reasons) {
    it(`does not report the directory as damaged: ${reason}`, async () => {
      await assert.rejects(
        loadDatabase('/data', () => Promise.reject(new Error(reason))),
        (error) => {
          assert(error instanceof QuorateError)
          assert.equal(error.code, 'ERR_QUORATE_STORAGE')
          assert.equal(error.data.problem, 'unusable')
          assert(error.message.includes(reason))
          assert.match(error.message, /classic-level.*platform.*bundle/)
          return true
        },
      )
    })
  }
})
