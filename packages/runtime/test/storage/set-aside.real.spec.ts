/** The record `set-aside` on a real disk: a complete copy first, and only then an empty log. */
import assert from 'node:assert/strict'
import { spawnSync } from 'node:child_process'
import fs, { existsSync, readdirSync, statSync } from 'node:fs'
import { join } from 'node:path'
import { fileURLToPath } from 'node:url'
import { type QuorateError, type StorageRecord, seededRandom } from '@quorate/kernel'
import { ClassicLevel } from 'classic-level'
import {
  closeDisk,
  entry,
  found,
  freshDirectory,
  open,
  removeAll,
  value,
  write,
} from './support/directories.ts'
import { Model, randomWrite } from './support/model.ts'
import { replace, replaceBirthTimes, restoreSystem, watchSyncs } from './support/systems.ts'

const crasher = fileURLToPath(new URL('../programs/set-aside-crasher.ts', import.meta.url))

const setAside: StorageRecord = { type: 'set-aside', cluster: 'old' }
const history: readonly StorageRecord[] = [
  ...[value('vote', 7), value('founding', 8), value('snapshot', 9)],
  ...[entry(1, 1), entry(2, 2), entry(3, 3), { type: 'compact', upTo: 1 } as const],
]
const old = {
  values: { vote: [7], founding: [8], snapshot: [9] },
  entries: [[2], [3]],
  firstIndex: 2,
}
const cleared = { values: { vote: [7] }, entries: [], firstIndex: 1 }

function copiesIn(directory: string): string[] {
  const folder = join(directory, 'set-aside')
  return existsSync(folder) ? readdirSync(folder).sort() : []
}

async function contentOf(directory: string, copy?: string) {
  const disk = await open(copy === undefined ? directory : join(directory, 'set-aside', copy))
  await closeDisk(disk)
  return found(disk)
}

function failure(code: string): Error {
  return Object.assign(new Error(`${code}: made by the test`), { code })
}

describe('setting data aside', function () {
  this.timeout(60_000)

  afterEach(restoreSystem)
  afterEach(removeAll)

  it('keeps the identity, the boot counter and the vote, and says where the rest is', async () => {
    const directory = freshDirectory()
    const warnings: string[] = []
    const disk = await open(directory, { warn: ({ message }) => warnings.push(message) })
    await write(disk, ...history)
    await write(disk, setAside)
    const path = join(directory, 'set-aside', '1-old')
    assert.equal(warnings.length, 1)
    assert.ok(warnings[0]?.includes(`aside in ${path}; to read it`), warnings[0])

    const copy = await open(path)
    assert.deepEqual(found(copy), old)
    assert.ok(!copy.privateKey.equals(disk.privateKey), 'the copy is never the same voter')
    if (process.platform !== 'win32') assert.equal(statSync(path).mode & 0o77, 0)

    await closeDisk(disk)
    const again = await open(directory)
    assert.deepEqual(found(again), { ...cleared, values: { vote: [7] } })
    assert.ok(again.privateKey.equals(disk.privateKey))
    assert.equal(again.boot, 2)
  })

  for (const seed of [1, 2, 3]) {
    it(`is ordered with writes in flight, and keeps every earlier copy (seed ${seed})`, async () => {
      const random = seededRandom(seed)
      const directory = freshDirectory()
      const model = new Model()
      const copies: Model['content'][] = []
      const aside = () => {
        const before = randomWrite(random, model)
        copies.push(model.content)
        model.keep(setAside)
        return [...before, setAside, ...randomWrite(random, model)]
      }
      for (let start = 0; start < 2; start++) {
        const disk = await open(directory)
        const some = () => Array.from({ length: 8 }, () => randomWrite(random, model))
        const vote = value('vote', start)
        model.keep(vote)
        const writes = [[vote], ...some(), aside(), ...some(), [...aside(), ...aside()], ...some()]
        await Promise.all(writes.map((records) => write(disk, ...records)))
        await closeDisk(disk)
        assert.deepEqual(await contentOf(directory), model.content)
      }
      assert.equal(copiesIn(directory).length, copies.length)
      for (const [i, content] of copies.entries()) {
        assert.deepEqual(await contentOf(directory, `${i + 1}-old`), content)
      }
    })
  }

  it('copies a store that takes many batches', async () => {
    const directory = freshDirectory()
    const disk = await open(directory)
    const entries = Array.from({ length: 40 }, (_, i) => new Uint8Array(200_000).fill(i))
    await write(
      disk,
      ...entries.map((bytes, i) => ({ type: 'entry', index: i + 1, bytes }) as const),
    )
    await write(disk, setAside)
    const copy = await open(join(directory, 'set-aside', '1-old'))
    assert.deepEqual(copy.stored?.entries, entries)
  })

  it('makes a copy that opens on a system without birth times', async () => {
    replaceBirthTimes((_path, { ctimeNs }) => ctimeNs)
    const directory = freshDirectory()
    await write(await open(directory), ...history, setAside)
    assert.deepEqual(await contentOf(directory, '1-old'), old)
  })

  it('never lets a cluster id name a path', async () => {
    const directory = freshDirectory()
    await write(await open(directory), ...history, { type: 'set-aside', cluster: '/../\u001b' })
    assert.deepEqual(copiesIn(directory), ['1-_____'])
  })

  it('leaves the old state, or the new one with a complete copy, when it is killed at any step', async () => {
    const whole = { ...old, entries: [...old.entries, [4]] }
    const outcomes = new Set<string>()
    for (let step = 1, isDone = false; !isDone; step++) {
      const directory = freshDirectory()
      const disk = await open(directory)
      await write(disk, ...history)
      await closeDisk(disk)
      const { status, stderr } = spawnSync(process.execPath, [crasher, directory, String(step)])
      assert.equal(String(stderr), '')
      isDone = status === 0

      const content = await contentOf(directory)
      const copies = copiesIn(directory)
      for (const copy of copies) assert.deepEqual(await contentOf(directory, copy), whole)
      const isNew = content?.firstIndex === 1
      if (isNew) assert.deepEqual(content, { ...cleared, entries: [[11]] })
      else assert.deepEqual(content, step === 1 ? old : whole)
      outcomes.add(`${isNew ? 'new' : 'old'} with ${copies.length}`)
    }
    assert.deepEqual([...outcomes], ['old with 0', 'old with 1', 'new with 1'])
  })

  it("syncs the copy's name before it removes anything, so that a power loss keeps one of them", async function () {
    if (process.platform === 'win32') this.skip()
    const directory = freshDirectory()
    const disk = await open(directory)
    await write(disk, ...history)
    const seen: string[] = []
    const { rename } = fs.promises
    const { batch } = ClassicLevel.prototype
    watchSyncs((path) => seen.push(`sync ${path}`))
    replace(fs.promises, 'rename', async (from, to) => {
      await rename(from, to)
      seen.push(`rename ${to}`)
    })
    replace(ClassicLevel.prototype, 'batch', function (this: ClassicLevel, ...words: unknown[]) {
      seen.push(`batch ${this.location}`)
      return Reflect.apply(batch, this, words)
    })
    await write(disk, setAside)
    const folder = join(directory, 'set-aside')
    assert.deepEqual(seen.slice(-5), [
      `sync ${join(folder, 'unfinished', 'witness.new')}`,
      `rename ${join(folder, '1-old')}`,
      `sync ${folder}`,
      `sync ${directory}`,
      `batch ${join(directory, 'store')}`,
    ])
  })

  /** Makes a call fail with this code, until `restoreSystem`. */
  const faults: Readonly<Record<string, (code: string) => void>> = {
    'creating the copy': (code) =>
      replace(fs.promises, 'mkdir', () => Promise.reject<never>(failure(code))),
    'writing the copy': (code) => {
      const { batch } = ClassicLevel.prototype
      let count = 0
      replace(ClassicLevel.prototype, 'batch', function (this: ClassicLevel, ...words: unknown[]) {
        // The first batch of each attempt has the copy's identity.
        const fails = this.location.includes('unfinished') && ++count % 2 === 0
        return fails ? Promise.reject(failure(code)) : Reflect.apply(batch, this, words)
      })
    },
  }

  for (const [name, inject] of Object.entries(faults)) {
    it(`waits for disk space if ${name} finds none`, async () => {
      const directory = freshDirectory()
      const disk = await open(directory)
      await write(disk, ...history)
      const reports: unknown[] = []
      disk.storage.watch?.((lack) => {
        reports.push([(lack as QuorateError | undefined)?.data.problem, copiesIn(directory)])
        restoreSystem()
      })
      inject('ENOSPC')
      await write(disk, setAside)
      assert.deepEqual(reports, [
        ['no-space', []],
        [undefined, ['1-old']],
      ])
      await closeDisk(disk)
      assert.deepEqual(await contentOf(directory), cleared)
      assert.deepEqual(await contentOf(directory, '1-old'), old)
    })

    it(`changes nothing if ${name} fails for another reason`, async () => {
      const directory = freshDirectory()
      const disk = await open(directory)
      await write(disk, ...history)
      disk.storage.watch?.(() => assert.fail('it is no lack of space'))
      inject('EIO')
      const writes = [write(disk, setAside), write(disk, entry(1, 11))]
      for (const one of writes) await assert.rejects(one, { code: 'ERR_QUORATE_STORAGE' })
      restoreSystem()
      await closeDisk(disk)
      assert.deepEqual(copiesIn(directory), [])
      assert.deepEqual(await contentOf(directory), old)
    })
  }

  it('starts no copy that cannot fit, and keeps the old state if it is closed meanwhile', async () => {
    const directory = freshDirectory()
    const disk = await open(directory)
    await write(disk, ...history)
    const space = { ...fs.statfsSync(directory), bfree: 0 }
    replace(fs.promises, 'statfs', (async () => space) as unknown as typeof fs.promises.statfs)
    const lack = new Promise<Error | undefined>((resolve) => disk.storage.watch?.(resolve))
    const refused = assert.rejects(write(disk, setAside), { code: 'ERR_QUORATE_STORAGE' })
    assert.match(String(await lack), /a copy of its data needs 1 MiB/)
    await closeDisk(disk)
    await refused
    assert.ok(!existsSync(join(directory, 'set-aside')))
    assert.deepEqual(await contentOf(directory), old)
  })
})
