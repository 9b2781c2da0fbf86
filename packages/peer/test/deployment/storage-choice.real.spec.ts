import assert from 'node:assert/strict'
import { existsSync, mkdtempSync, readdirSync, rmSync } from 'node:fs'
import { tmpdir } from 'node:os'
import { join } from 'node:path'
import { createPeer } from '../../src/index.ts'

const options = { cluster: 'storage-choice', bootstrap: { expect: 1 }, discovery: { lan: false } }

async function storageOf(more) {
  await using peer = await createPeer({ ...options, ...more })
  return peer.inspect().storage
}

describe("storage: 'memory'", () => {
  let [folder, before] = ['', '']

  beforeEach(() => {
    before = process.cwd()
    folder = mkdtempSync(join(tmpdir(), 'quorate-choice-'))
    process.chdir(folder)
  })

  afterEach(() => {
    process.chdir(before)
    rmSync(folder, { recursive: true })
  })

  it('writes nothing', async () => {
    assert.equal(await storageOf({ storage: 'memory' }), 'memory')
    assert.deepEqual(readdirSync(folder), [])
  })

  it('is refused beside a store of that name, which ./memory still opens', async () => {
    assert.equal(await storageOf({ storage: './memory' }), 'disk')
    assert.ok(existsSync('memory'))
    await assert.rejects(storageOf({ storage: 'memory' }), {
      code: 'ERR_QUORATE_OPTION',
      message: /^storage must be '\.\/memory' to keep using the store in /,
    })
  })
})
