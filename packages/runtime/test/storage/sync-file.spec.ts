import assert from 'node:assert/strict'
import { closeSync, mkdtempSync, openSync, rmSync } from 'node:fs'
import { tmpdir } from 'node:os'
import { join } from 'node:path'
import { syncFile } from '../../src/storage/sync-file.ts'

function notImplemented() {
  throw new Error('Method not implemented.')
}

for (const how of ['sync', 'datasync'] as const) {
  describe(`syncFile with ${how}`, () => {
    let directory: string
    let fd: number

    before(() => {
      directory = mkdtempSync(join(tmpdir(), 'quorate-sync-'))
      fd = openSync(join(directory, 'file'), 'w')
    })

    after(() => {
      closeSync(fd)
      rmSync(directory, { recursive: true })
    })

    it("syncs the descriptor of a handle that cannot sync, as Yarn's", async () => {
      await syncFile({ fd, [how]: notImplemented }, how)
      await assert.rejects(syncFile({ fd: 2 ** 30, [how]: notImplemented }, how), {
        code: 'EBADF',
        syscall: `f${how}`,
      })
    })

    it('does not repeat a sync that has failed', async () => {
      const error = new Error('EIO')
      await assert.rejects(syncFile({ fd, [how]: () => Promise.reject(error) }, how), error)
    })
  })
}
