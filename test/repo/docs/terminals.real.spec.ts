/** The pages whose programs run in several terminals print what those pages show. */
import assert from 'node:assert/strict'
import { mkdtempSync, rmSync } from 'node:fs'
import { resolve } from 'node:path'
import { until } from '@quorate/test-support/until'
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

  /** Starts the page's program that has these words, and a second copy once the first has printed. */
  function runTwice(page, words, check) {
    const at = blocksOf(page, /^ts\b/).findIndex((code) => code.includes(words))
    const program = savePrograms(page, folder)[at]
    return withTerminals(process.execPath, async (start) => {
      const first = start(program)
      await until('the first process prints', () => first.lines.length > 0, 30_000)
      await check(first, start(program))
    })
  }

  describe('the messages of a sample arrive in another process:', () => {
    const guide = 'docs/how-to/send-messages.md'

    it("the README's request and broadcast", () =>
      runTwice('README.md', '.broadcast(', async (_, second) => {
        await untilPrinted(second, "{ job: 'resize' }")
        await until('the news arrives', () => second.lines.some((line) => line.endsWith(' leads')))
      }))

    it('the first broadcast', () =>
      runTwice(guide, '.broadcast(', (first) => untilPrinted(first, 'the price of tea is stale')))

    it('the request to the leader', () =>
      runTwice(guide, '.request(', (_, second) => untilPrinted(second, '{ accepted: true }')))

    it('the request to all', () =>
      runTwice(guide, '.requestAll(', (_, second) => untilPrinted(second, '[ 5, 5 ]')))

    it("the request to a shard's owner", () =>
      runTwice('docs/how-to/split-work-into-shards.md', '.request(', (_, second) =>
        untilPrinted(second, 'door-7: open done'),
      ))
  })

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
