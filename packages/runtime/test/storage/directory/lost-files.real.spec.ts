import assert from 'node:assert/strict'
import { randomBytes } from 'node:crypto'
import { cpSync, existsSync, globSync, renameSync, rmSync, symlinkSync } from 'node:fs'
import { join } from 'node:path'
import { setTimeout as delay } from 'node:timers/promises'
import { until } from '../../support/until.ts'
import { closeDisk, freshDirectory, open, removeAll, value, write } from '../support/directories.ts'

const filesIn = (directory, pattern) => globSync(join(directory, 'store', pattern))
const entry = (index) => ({ type: 'entry', index, bytes: Uint8Array.of(index) })

/** Opens a directory that has a table, and a journal with writes that the database lacks. */
async function watched(lookEveryMs = 10, directory = freshDirectory()) {
  // The next start turns the log into a table.
  await closeDisk(await open(directory))
  const disk = await open(directory, { lookEveryMs })
  const reports = []
  disk.storage.watch((lack) => reports.push(lack?.data.problem))
  for (const index of [1, 2, 3]) await write(disk, entry(index))
  return { directory, disk, reports }
}

function replaceByCopy(path) {
  cpSync(path, `${path}.copy`, { recursive: true })
  rmSync(path, { recursive: true })
  renameSync(`${path}.copy`, path)
}

const outcomeOf = (writing) => Promise.race([writing.then(() => 'done'), delay(200, 'waits')])

describe('a directory that loses files while in use', function () {
  this.timeout(60_000)

  afterEach(removeAll)

  for (const [what, harm, needsJournal] of [
    ['is deleted', (directory) => rmSync(directory, { recursive: true })],
    ['is replaced by a copy', replaceByCopy],
    ['has its store replaced by a copy', (directory) => replaceByCopy(join(directory, 'store'))],
    ['loses its log', (directory) => rmSync(filesIn(directory, '*.log')[0])],
    ['loses a table', (directory) => rmSync(filesIn(directory, '*.ldb')[0])],
    ['loses its journal', (directory) => rmSync(join(directory, 'store/journal')), true],
    [
      'has its journal replaced',
      (directory) => replaceByCopy(join(directory, 'store/journal')),
      true,
    ],
  ]) {
    it(`completes no write once it ${what}, says why, and still closes`, async function () {
      const { directory, disk, reports } = await watched()
      if (needsJournal && !existsSync(join(directory, 'store/journal'))) this.skip()
      await delay(200)
      assert.deepEqual(reports, [])
      harm(directory)
      await until('the loss is reported', () => reports.length > 0)
      const writing = write(disk, entry(4))
      assert.equal(await outcomeOf(writing), 'waits')
      assert.deepEqual(reports, ['deleted'])
      await Promise.all([closeDisk(disk), assert.rejects(writing)])
    })
  }

  it('waits instead of failing when LevelDB meets the loss first', async () => {
    const { directory, disk, reports } = await watched(3_600_000)
    rmSync(directory, { recursive: true })
    const bytes = randomBytes(1_000_000)
    const writing = (async () => {
      for (;;) await write(disk, { type: 'value', name: 'large', bytes })
    })()
    await Promise.race([writing, until('the loss is reported', () => reports.length > 0)])
    assert.deepEqual([await outcomeOf(writing), reports], ['waits', ['deleted']])
    await Promise.all([closeDisk(disk), assert.rejects(writing)])
  })

  it('goes on when it is moved back', async () => {
    const { directory, disk, reports } = await watched()
    renameSync(directory, `${directory}.moved`)
    await until('the loss is reported', () => reports.length > 0)
    const writing = write(disk, value('vote', 7))
    renameSync(`${directory}.moved`, directory)
    await writing
    assert.deepEqual(reports, ['deleted', undefined])
  })

  it('leaves the copy that has replaced it whole', async () => {
    const { directory, disk } = await watched(3_600_000)
    replaceByCopy(directory)
    await closeDisk(disk)
    assert.equal((await open(directory, { adopt: true })).stored.entries.length, 3)
  })

  it('takes no table that LevelDB has compacted for lost', async () => {
    const { directory, disk, reports } = await watched(1)
    const bytes = randomBytes(1_000_000)
    const seen = new Set()
    while (seen.size < filesIn(directory, '*.ldb').length + 4) {
      await write(disk, { type: 'value', name: 'large', bytes })
      for (const table of filesIn(directory, '*.ldb')) seen.add(table)
    }
    await delay(200)
    assert.ok(!reports.includes('deleted'))
  })

  it('takes no moved symbolic link for a loss', async () => {
    const target = freshDirectory()
    await closeDisk(await open(target))
    symlinkSync(target, `${target}.link`, 'junction')
    const { directory, reports } = await watched(10, `${target}.link`)
    rmSync(directory)
    await delay(200)
    assert.deepEqual(reports, [])
  })
})
