/** The pages whose programs run in several terminals print what those pages show. */
import assert from 'node:assert/strict'
import { mkdtempSync, rmSync } from 'node:fs'
import { resolve } from 'node:path'
import { blocksOf, followReadme, savePrograms, untilPrinted, withTerminals } from './terminals.ts'

describe('pages with several terminals', function () {
  this.timeout(150_000)
  let folder: string

  before(() => {
    folder = mkdtempSync(resolve('test/.examples-'))
  })

  after(() => rmSync(folder, { recursive: true }))

  it("the README's program prints what the README shows, before and after a kill", () =>
    followReadme(process.execPath, folder))

  it("the tutorial's watcher prints each change of the writer, in order", async () => {
    const page = 'docs/tutorial/keys-and-watches.md'
    const [watch = '', write = ''] = savePrograms(page, folder)
    const [atStart = '', written = '', changes = ''] = blocksOf(page, /^text$/)
    await withTerminals(process.execPath, async (start) => {
      const watcher = start(watch)
      await untilPrinted(watcher, atStart)
      const writer = start(write)
      await untilPrinted(watcher, changes)
      assert.equal(watcher.lines.join('\n'), `${atStart}\n${changes}`)
      assert.deepEqual(await writer.closed, [0, null])
      assert.equal(writer.lines.join('\n'), written)
    })
  })
})
