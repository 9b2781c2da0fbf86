/** A peer's files move aside together with its identity, or not at all. */
import assert from 'node:assert/strict'
import fs, { existsSync, readdirSync, readFileSync, statSync, writeFileSync } from 'node:fs'
import { join, relative } from 'node:path'
import { openDisk } from '../../src/storage/open-disk.ts'
import {
  closeDisk,
  entry,
  found,
  freshDirectory,
  open,
  refusal,
  removeAll,
  value,
  write,
} from './support/directories.ts'
import { replace, restoreSystem, watchSyncs } from './support/systems.ts'

const sound = { reason: 'it is useless', leaves: 'abc', joins: 'def' }
const damaged = { reason: 'it is damaged', leaves: undefined, joins: undefined }
const old = { values: { vote: [7] }, entries: [[1]], firstIndex: 1 }

async function voterIn(directory) {
  const disk = await open(directory)
  await write(disk, value('vote', 7), entry(1, 1))
  await closeDisk(disk)
  return disk
}

async function rejoin(directory, request, warn?) {
  const disk = await openDisk({ directory, cluster: 'test', warn }, request)
  await disk.close()
  return disk
}

const copiesIn = (directory) => readdirSync(join(directory, 'set-aside')).sort()

describe('moving the files aside', function () {
  this.timeout(60_000)

  afterEach(restoreSystem)
  afterEach(removeAll)

  it("gives a new identity, keeps the directory and the application's files, and warns", async () => {
    const directory = freshDirectory()
    const voter = await voterIn(directory)
    writeFileSync(join(directory, 'receipts.db'), 'mine')
    const { ino } = statSync(directory)
    const warnings: string[] = []
    const fresh = await rejoin(directory, sound, ({ message }) => warnings.push(message))
    assert.ok(!fresh.privateKey.equals(voter.privateKey))
    assert.deepEqual([fresh.boot, fresh.stored], [1, undefined])
    assert.equal(statSync(directory).ino, ino, 'a mount point cannot be renamed')
    assert.equal(readFileSync(join(directory, 'receipts.db'), 'utf8'), 'mine')

    const copy = join(directory, 'set-aside', '1-abc')
    assert.equal(warnings.length, 1)
    assert.ok(warnings[0]?.startsWith('it is useless; ') && warnings[0].includes(copy), warnings[0])
    assert.equal((await refusal(copy)).data.problem, 'copied', 'it never runs by accident')
    assert.deepEqual(found(await open(copy, { adopt: true })), old)
  })

  it('is finished by the next start, at whichever step it was cut off', async () => {
    for (let fatalStep = 1, isCut = true; isCut; fatalStep++) {
      const directory = freshDirectory()
      const voter = await voterIn(directory)
      let steps = 0
      const { rename } = fs.promises
      replace(fs.promises, 'rename', async (from, to) => {
        if (++steps === fatalStep) throw new Error('the power is cut')
        await rename(from, to)
      })
      isCut = await rejoin(directory, sound).then(
        () => false,
        () => true,
      )
      restoreSystem()
      assert.ok(isCut || fatalStep > 6, 'each file was a step')
      const disk = await open(directory)
      assert.ok(!disk.privateKey.equals(voter.privateKey) && disk.stored === undefined)
      assert.deepEqual(copiesIn(directory), ['1-abc'])
      assert.deepEqual(found(await open(join(directory, 'set-aside/1-abc'), { adopt: true })), old)
    }
  })

  it('syncs its decision before the first rename, and the last rename before the new store', async () => {
    const directory = freshDirectory()
    await voterIn(directory)
    const steps: string[] = []
    const note = (verb, path) => steps.push(`${verb} ${relative(directory, String(path))}`)
    const { rename } = fs.promises
    replace(fs.promises, 'rename', (from, to) => {
      note('rename', from)
      return rename(from, to)
    })
    watchSyncs((path) => note('sync', path))
    await rejoin(directory, sound)
    const first = steps.findIndex((step) => step.startsWith('rename store/'))
    const last = steps.indexOf('rename set-aside/moving-abc')
    assert.deepEqual(steps.slice(first - 2, first), ['sync set-aside', 'sync '])
    for (const folder of ['store', 'set-aside/moving-abc/store', 'set-aside/moving-abc', ''])
      assert.ok(steps.slice(first, last).includes(`sync ${folder}`), folder)
    assert.equal(steps[last + 1], 'sync set-aside')
  })

  it('keeps the newest three damaged copies, and every sound one', async () => {
    const directory = freshDirectory()
    await voterIn(directory)
    await rejoin(directory, sound)
    for (let i = 0; i < 10; i++) {
      writeFileSync(join(directory, 'witness'), 'garbled')
      await rejoin(directory, damaged)
    }
    assert.deepEqual(copiesIn(directory), ['1-abc', '10-damaged', '11-damaged', '9-damaged'])
  })

  it('treats a directory that was copied file by file as damaged, unless it is adopted', async () => {
    const [original, directory, adopted] = [freshDirectory(), freshDirectory(), freshDirectory()]
    const voter = await voterIn(original)
    for (const copy of [directory, adopted]) fs.cpSync(original, copy, { recursive: true })
    const fresh = await rejoin(directory, damaged)
    assert.ok(!fresh.privateKey.equals(voter.privateKey) && fresh.stored === undefined)
    const kept = await open(join(directory, 'set-aside/1-damaged'), { adopt: true })
    assert.deepEqual(found(kept), old)
    const same = await openDisk({ directory: adopted, cluster: 'test', adopt: true }, damaged)
    await same.close()
    assert.ok(same.privateKey.equals(voter.privateKey))
  })

  it('leaves a directory alone that is no longer damaged, or has another problem', async () => {
    const directory = freshDirectory()
    const voter = await voterIn(directory)
    assert.ok((await rejoin(directory, damaged)).privateKey.equals(voter.privateKey))
    const other = openDisk({ directory, cluster: 'other' }, damaged)
    await assert.rejects(other, { data: { directory, problem: 'other-cluster' } })
    await open(directory)
    await assert.rejects(rejoin(directory, sound), { data: { directory, problem: 'in-use' } })
    assert.ok(!existsSync(join(directory, 'set-aside')))
  })
})
