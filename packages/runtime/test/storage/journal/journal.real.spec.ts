/** Tests the journal through the storage port. A copy of an open directory stands for a crash. */
import assert from 'node:assert/strict'
import { spawn } from 'node:child_process'
import { once } from 'node:events'
import fs, { cpSync, existsSync, readdirSync, readFileSync, rmSync, writeFileSync } from 'node:fs'
import { join } from 'node:path'
import { createInterface } from 'node:readline'
import { fileURLToPath } from 'node:url'
import { integerBelow, type QuorateError, seededRandom } from '@quorate/kernel'
import { ClassicLevel } from 'classic-level'
import { blockBytes, blockCount, JournalFile } from '../../../src/storage/journal/journal-file.ts'
import type { Disk } from '../../../src/storage/open-disk.ts'
import { metaKey, readMeta } from '../../../src/storage/records/records.ts'
import { until } from '../../support/until.ts'
import {
  closeDisk,
  edit,
  entry,
  found,
  freshDirectory,
  keep,
  open,
  refusal,
  removeAll,
  value,
  write,
} from '../support/directories.ts'
import { Model, randomWrite } from '../support/model.ts'
import {
  onFileSystem,
  replace,
  restoreSystem,
  watchJournal,
  withoutDirectIo,
  withSectors,
} from '../support/systems.ts'
import { numberedEntry } from './numbered-entry.ts'

const sectorBytes = 512
const adopt = { adopt: true }
const journalOf = (directory: string) => join(directory, 'store', 'journal')

function crashed(directory: string): string {
  const copy = freshDirectory()
  cpSync(directory, copy, { recursive: true })
  return copy
}

async function formatOf(directory: string): Promise<number | undefined> {
  let format: number | undefined
  await edit(directory, async (database) => {
    format = readMeta((await database.get(metaKey)) as Uint8Array)?.format
  })
  return format
}

/** Appends the entries `from` to `to`, each in a write of its own that fills several sectors. */
async function append(disk: Disk, from: number, to: number): Promise<void> {
  for (let index = from; index <= to; index++) await write(disk, large(index))
}

function large(index: number) {
  return { type: 'entry', index, bytes: new Uint8Array(3_000).fill(1 + (index % 255)) } as const
}

function assertHolds(disk: Disk, count: number): void {
  const expected = Array.from({ length: count }, (_, i) => large(i + 1).bytes)
  assert.deepEqual(disk.stored?.entries, expected)
}

function systemError(code: string, text: string): Error {
  return Object.assign(new Error(`${code}: ${text}`), { code })
}

describe('the journal', function () {
  this.timeout(60_000)

  before(async function () {
    const directory = freshDirectory()
    await append(await open(directory), 1, 1)
    const hasJournal = existsSync(journalOf(directory))
    await removeAll()
    if (hasJournal) return
    console.log(
      '    skipped: the file system of the temporary directory gets no journal; set TMPDIR',
    )
    this.skip()
  })

  afterEach(restoreSystem)
  afterEach(removeAll)

  it('takes small appends with synchronous direct writes, and leaves the database alone', async () => {
    const seen: string[] = []
    const { O_DIRECT, O_DSYNC } = fs.constants
    watchJournal(({ flags }) =>
      seen.push(flags & O_DIRECT && flags & O_DSYNC ? 'journal' : 'unsynced'),
    )
    const disk = await open(freshDirectory())
    await append(disk, 1, 1)
    for (const name of ['put', 'batch'] as const) {
      const original = ClassicLevel.prototype[name]
      replace(ClassicLevel.prototype, name, function (this: unknown, ...call: unknown[]) {
        seen.push((call.at(-1) as { sync?: boolean }).sync ? 'database' : 'unsynced')
        return Reflect.apply(original, this, call)
      } as never)
    }
    seen.length = 0
    await append(disk, 2, blockCount + 3)
    assert.deepEqual(seen.splice(0), [...Array(blockCount).fill('journal'), 'database', 'journal'])
    await write(disk, { ...large(blockCount + 4), bytes: new Uint8Array(blockBytes) })
    await write(disk, value('vote', 1))
    assert.deepEqual(seen, ['database', 'database'])
  })

  it('keeps entries of every length around the size of a block', async () => {
    const directory = freshDirectory()
    const disk = await open(directory)
    const entries = Array.from({ length: 100 }, (_, i) => new Uint8Array(4_000 + i).fill(i + 1))
    for (const [i, bytes] of entries.entries()) {
      await write(disk, { type: 'entry', index: i + 1, bytes })
      if (i < 50 || i > 56) continue
      const { stored } = await open(crashed(directory), adopt)
      assert.deepEqual(stored?.entries, entries.slice(0, i + 1))
    }
  })

  for (const seed of [1, 2, 3]) {
    it(`loses nothing in a crash after any mix of writes (seed ${seed})`, async () => {
      const random = seededRandom(seed)
      const model = new Model()
      let directory = freshDirectory()
      let disk = await open(directory)
      for (let crash = 0; crash < 12; crash++) {
        const count = 1 + integerBelow(random, 30)
        for (let n = 0; n < count; n++) await write(disk, ...randomWrite(random, model))
        directory = crashed(directory)
        await closeDisk(disk)
        disk = await open(directory, adopt)
        assert.deepEqual(found(disk), model.content, `crash ${crash}`)
        assert.equal(disk.cut, undefined)
      }
    })
  }

  it('ignores the blocks that are left from before a checkpoint', async () => {
    const directory = freshDirectory()
    const disk = await open(directory)
    await append(disk, 1, 20)
    await write(disk, entry(3, 33))
    await write(disk, entry(4, 44))
    await write(disk, entry(5, 55))
    const entries = found(await open(crashed(directory), adopt))?.entries
    assert.deepEqual(entries?.slice(2), [[33], [44], [55]])
  })

  for (const [round, last] of [
    ['first', 10],
    ['second', blockCount + 10],
  ] as const) {
    it(`loses only a torn last write in its ${round} round, whichever sectors reached the disk`, async () => {
      const directory = freshDirectory()
      const disk = await open(directory)
      const witness = readFileSync(join(directory, 'witness'))
      await append(disk, 1, last - 1)
      const before = readFileSync(journalOf(directory))
      await append(disk, last, last)
      const after = readFileSync(journalOf(directory))
      const start = before.findIndex((byte, i) => byte !== after[i])
      const block = start - (start % blockBytes)
      const copy = crashed(directory)
      writeFileSync(join(copy, 'witness'), witness)
      const putBack = keep(copy)
      // The record fills six sectors, and each bit says whether one was written.
      for (let sectors = 0; sectors < 64; sectors += sectors < 8 || sectors > 54 ? 1 : 7) {
        const torn = Buffer.from(before)
        for (let i = 0, at = block; i < 6; i++, at += sectorBytes) {
          if (sectors & (1 << i)) after.copy(torn, at, at, at + sectorBytes)
        }
        writeFileSync(journalOf(copy), torn)
        const opened = await open(copy, adopt)
        assertHolds(opened, sectors === 63 ? last : last - 1)
        if (sectors === 0 || sectors === 63) assert.equal(opened.cut, undefined)
        else assert.match(opened.cut ?? '', /journal in .* a write that was never finished$/)
        await closeDisk(opened)
        putBack()
      }
    })
  }

  describe('after a crash', () => {
    const writes = 12
    let directory: string
    let whole: Buffer

    /** Leaves the witness file at the start, so that only the journal can reveal damage. */
    beforeEach(async () => {
      const running = freshDirectory()
      const disk = await open(running)
      const witness = readFileSync(join(running, 'witness'))
      await append(disk, 1, writes)
      directory = crashed(running)
      writeFileSync(join(directory, 'witness'), witness)
      whole = readFileSync(journalOf(directory))
    })

    async function assertDamaged(words: RegExp): Promise<void> {
      const { data, message } = await refusal(directory, adopt)
      assert.equal(data.problem, 'damaged')
      assert.match(message, words)
    }

    it('is refused if any write but the last is damaged or erased', async () => {
      const random = seededRandom(1)
      // The first write went to the database.
      for (let block = 0; block < writes - 2; block++) {
        const [flipped, erased] = [Buffer.from(whole), Buffer.from(whole)]
        const at = block * blockBytes + integerBelow(random, block % 2 === 0 ? 40 : 3_000)
        flipped[at] = (whole[at] as number) ^ (1 << integerBelow(random, 8))
        erased.fill(0, block * blockBytes, (block + 1) * blockBytes)
        for (const damaged of [flipped, erased]) {
          writeFileSync(journalOf(directory), damaged)
          await assertDamaged(/is missing, so the file journal/)
        }
      }
      writeFileSync(journalOf(directory), whole)
      assertHolds(await open(directory, adopt), writes)
    })

    function damageBlocks(...blocks: number[]): void {
      const damaged = Buffer.from(whole)
      for (const block of blocks) damaged[block * blockBytes + 100]! ^= 1
      writeFileSync(journalOf(directory), damaged)
    }

    it('is refused if its last two writes are damaged, because a crash tears only one', async () => {
      damageBlocks(writes - 3, writes - 2)
      await assertDamaged(/two blocks of its journal are garbled/)
    })

    it('opens without a warning if only an unused block is damaged', async () => {
      damageBlocks(200)
      const disk = await open(directory, adopt)
      assertHolds(disk, writes)
      assert.equal(disk.cut, undefined)
    })

    it("is refused if the database's last write, which set format 12, is damaged", async () => {
      const store = join(directory, 'store')
      const path = join(store, readdirSync(store).find((name) => name.endsWith('.log')) as string)
      const log = readFileSync(path)
      log[log.length - 10]! ^= 1
      writeFileSync(path, log)
      // The first attempt must not remove the evidence.
      for (const _ of [1, 2]) await assertDamaged(/journal has later writes than the database/)
    })

    it('is refused if the database and the witness file are gone', async () => {
      for (const name of ['store', 'witness']) rmSync(join(directory, name), { recursive: true })
      fs.mkdirSync(join(directory, 'store'))
      writeFileSync(journalOf(directory), whole)
      await assertDamaged(/journal has later writes than the database/)
    })

    it('is refused if it is truncated or missing', async () => {
      writeFileSync(journalOf(directory), whole.subarray(0, 5 * blockBytes))
      await assertDamaged(/journal is missing or cut off/)
      rmSync(journalOf(directory))
      await assertDamaged(/journal is missing or cut off/)
    })

    it('is refused if it belongs to another directory', async () => {
      const other = freshDirectory()
      const disk = await open(other)
      for (let index = 1; index <= writes; index++) await write(disk, entry(index, 9))
      cpSync(journalOf(other), journalOf(directory))
      await assertDamaged(/does not follow on the one before it/)
    })

    it('is kept by a start that is refused', async () => {
      const { data } = await refusal(directory, { ...adopt, cluster: 'other' })
      assert.equal(data.problem, 'other-cluster')
      assertHolds(await open(directory, adopt), writes)
    })

    it('has format 12 until a start has moved it into the database', async () => {
      assert.equal(await formatOf(directory), 12)
      await open(directory, adopt)
      assertHolds(await open(crashed(directory), adopt), writes)
      const again = crashed(directory)
      rmSync(journalOf(again))
      assert.equal(await formatOf(again), 11)
      assertHolds(await open(again, adopt), writes)
    })

    it('is read on a file system without direct I/O, where the database then takes all writes', async () => {
      withoutDirectIo()
      const warnings: Error[] = []
      const disk = await open(directory, { ...adopt, warn: (error) => warnings.push(error) })
      assertHolds(disk, writes)
      await append(disk, writes + 1, writes + 5)
      assert.deepEqual(warnings, [])
      const again = crashed(directory)
      assert.deepEqual([existsSync(journalOf(again)), await formatOf(again)], [false, 11])
      assertHolds(await open(again, adopt), writes + 5)
    })

    for (const [where, imitate] of [
      ['FUSE', () => onFileSystem(0x65735546)],
      ['NFS', () => onFileSystem(0x6969)],
      ['overlayfs', () => onFileSystem(0x794c7630)],
      ['a file system that does not say its type', () => onFileSystem(undefined)],
      ['sectors of 8 KiB', () => withSectors(8_192)],
      ['sectors of 64 KiB', () => withSectors(65_536)],
    ] as const) {
      it(`is read on ${where}, where the database then takes all writes without a warning`, async () => {
        imitate()
        const warnings: Error[] = []
        const disk = await open(directory, { ...adopt, warn: (error) => warnings.push(error) })
        assertHolds(disk, writes)
        await append(disk, writes + 1, writes + 5)
        const again = crashed(directory)
        await closeDisk(disk)
        assert.deepEqual(warnings, [])
        assert.deepEqual([existsSync(journalOf(again)), await formatOf(again)], [false, 11])
        assertHolds(await open(again, adopt), writes + 5)
      })
    }
  })

  for (const [where, imitate] of [
    ['ext4', () => onFileSystem(0xef53)],
    ['XFS', () => onFileSystem(0x58465342)],
    ['Btrfs', () => onFileSystem(0x9123683e)],
    ['sectors of 4 KiB', () => withSectors(4_096)],
  ] as const) {
    it(`is used on ${where}`, async () => {
      imitate()
      const directory = freshDirectory()
      await append(await open(directory), 1, 5)
      const copy = crashed(directory)
      assert.equal(await formatOf(copy), 12)
      assertHolds(await open(copy, adopt), 5)
    })
  }

  it('is gone after a stop, which leaves format 11', async () => {
    const directory = freshDirectory()
    const disk = await open(directory)
    await append(disk, 1, 5)
    await closeDisk(disk)
    assert.deepEqual([existsSync(journalOf(directory)), await formatOf(directory)], [false, 11])
    assertHolds(await open(directory), 5)
  })

  it('hands a write that fails to the database, with all earlier ones', async () => {
    let isBroken = false
    watchJournal(() => {
      if (isBroken) throw systemError('EIO', 'i/o error')
    })
    const directory = freshDirectory()
    const disk = await open(directory)
    await append(disk, 1, 5)
    isBroken = true
    await append(disk, 6, 6)
    const copy = crashed(directory)
    assert.equal(await formatOf(copy), 11)
    assertHolds(await open(copy, adopt), 6)
    await append(disk, 7, 8)
    assertHolds(await open(crashed(directory), adopt), 8)
  })

  for (const [step, writesBefore] of [
    ['created', 0],
    ['written', 3],
  ] as const) {
    it(`warns once if it cannot be ${step}`, async () => {
      let isBroken = false
      watchJournal(() => {
        if (isBroken) throw systemError('EIO', 'i/o error')
      })
      const warnings: string[] = []
      const disk = await open(freshDirectory(), { warn: ({ message }) => warnings.push(message) })
      await append(disk, 1, writesBefore)
      isBroken = true
      await append(disk, writesBefore + 1, 8)
      assert.equal(warnings.length, 1)
      assert.match(warnings[0] as string, /journal in .*EIO.*Nothing is lost.*until .* restarts/)
    })
  }

  it("leaves the next owner's journal alone after it is closed", async () => {
    const directory = freshDirectory()
    const earlier = await open(directory)
    await closeDisk(earlier)
    await append(await open(directory), 1, 10)
    await assert.rejects(write(earlier, entry(1, 1)), { code: 'ERR_QUORATE_STORAGE' })
    await earlier.close()
    assertHolds(await open(crashed(directory), adopt), 10)
  })

  it('keeps its file open until a write in progress has ended', async () => {
    let stall: PromiseWithResolvers<void> | undefined
    watchJournal(() => stall?.promise)
    const location = freshDirectory()
    fs.mkdirSync(location, { recursive: true })
    const file = (await JournalFile.create(location)) as JournalFile
    stall = Promise.withResolvers()
    const writing = file.write(0, { type: 'put', key: Uint8Array.of(7), value: Uint8Array.of(1) })
    const closing = file.close()
    const firstByte = async () => (await fs.promises.readFile(join(location, 'journal')))[0]
    assert.equal(await firstByte(), 0)
    stall.resolve()
    await Promise.all([writing, closing])
    assert.equal(await firstByte(), 7)
  })

  // A file handle that is left to the garbage collector ends the process.
  it('is closed, and its directory released, when a write that stalled during the stop ends', async () => {
    let stall: PromiseWithResolvers<void> | undefined
    watchJournal(() => stall?.promise)
    const directory = freshDirectory()
    const disk = await open(directory)
    await append(disk, 1, 2)
    stall = Promise.withResolvers()
    const writing = append(disk, 3, 3)
    await closeDisk(disk)
    assert.equal((await refusal(directory)).data.problem, 'in-use')
    stall.resolve()
    await writing
    const next = await until('the directory is free', () => open(directory).catch(() => undefined))
    assertHolds(next, 3)
  })

  for (const outcome of ['none', 'all']) {
    it(`waits for disk space if a checkpoint fails after it wrote ${outcome} of its batch`, async () => {
      const directory = freshDirectory()
      const disk = await open(directory)
      const lacks: unknown[] = []
      disk.storage.watch?.((lack) => lacks.push((lack as QuorateError | undefined)?.data.problem))
      await append(disk, 1, blockCount + 1)
      const { batch } = ClassicLevel.prototype
      let copy = ''
      replace(ClassicLevel.prototype, 'batch', async function (this: unknown, ...call: unknown[]) {
        restoreSystem()
        if (outcome === 'all') await Reflect.apply(batch, this, call)
        copy = crashed(directory)
        throw systemError('ENOSPC', 'No space left on device')
      } as never)
      await append(disk, blockCount + 2, blockCount + 4)
      assert.deepEqual(lacks, ['no-space', undefined])
      assertHolds(await open(copy, adopt), blockCount + (outcome === 'all' ? 2 : 1))
      assertHolds(await open(crashed(directory), adopt), blockCount + 4)
    })
  }

  it('stays, and nothing more is written, if the peer stops after a failed checkpoint', async () => {
    const directory = freshDirectory()
    const disk = await open(directory)
    await append(disk, 1, 5)
    let attempts = 0
    replace(ClassicLevel.prototype, 'batch', (() => {
      attempts++
      return Promise.reject(systemError('EIO', 'i/o error'))
    }) as never)
    await assert.rejects(write(disk, value('vote', 1)), { code: 'ERR_QUORATE_STORAGE' })
    await closeDisk(disk)
    restoreSystem()
    assert.equal(attempts, 1)
    assertHolds(await open(directory), 5)
  })

  describe('at a stop', () => {
    const stays = /journal in .* stays because (.*)\. Nothing is lost.* do not delete it/
    let directory: string
    let disk: Disk
    let warnings: string[]
    let stall: PromiseWithResolvers<void> | undefined

    beforeEach(async () => {
      directory = freshDirectory()
      warnings = []
      stall = undefined
      watchJournal(() => stall?.promise)
      disk = await open(directory, { warn: ({ message }) => warnings.push(message) })
    })

    /** The batch reaches the database if `isWritten`, as when only its sync fails. */
    function failBatches(error: Error, isWritten = false): void {
      const { batch } = ClassicLevel.prototype
      replace(ClassicLevel.prototype, 'batch', async function (this: unknown, ...call: unknown[]) {
        if (isWritten) await Reflect.apply(batch, this, call)
        throw error
      } as never)
    }

    async function reasonsOfStop(): Promise<(string | undefined)[]> {
      await closeDisk(disk)
      restoreSystem()
      return warnings.map((warning) => stays.exec(warning)?.[1])
    }

    it('goes without a warning', async () => {
      await append(disk, 1, 5)
      assert.deepEqual(await reasonsOfStop(), [])
    })

    it('stays with a warning if the last checkpoint finds the disk full, until the next stop', async () => {
      await append(disk, 1, 5)
      failBatches(systemError('ENOSPC', 'No space left on device'))
      assert.deepEqual(await reasonsOfStop(), [
        'the database could not be written (ENOSPC: No space left on device)',
      ])
      assert.equal(await formatOf(directory), 12)
      const next = await open(directory)
      assertHolds(next, 5)
      await closeDisk(next)
      assert.deepEqual([existsSync(journalOf(directory)), await formatOf(directory)], [false, 11])
    })

    it('stays with a warning if a write still waits for disk space', async () => {
      await append(disk, 1, 5)
      const full = Promise.withResolvers<unknown>()
      disk.storage.watch?.(full.resolve)
      failBatches(systemError('ENOSPC', 'No space left on device'))
      const refused = assert.rejects(write(disk, value('vote', 1)))
      await full.promise
      assert.match(
        (await reasonsOfStop()).join(),
        /^the database could not be written \(ENOSPC[^,]*$/,
      )
      await refused
    })

    it('stays with a warning if the write that sets format 12 has failed, but may be stored', async () => {
      failBatches(systemError('EIO', 'i/o error'), true)
      await assert.rejects(append(disk, 1, 1))
      assert.deepEqual(await reasonsOfStop(), [
        'the database could not be written (EIO: i/o error)',
      ])
      assert.equal(await formatOf(directory), 12)
    })

    it('stays with a warning while a write is stalled', async () => {
      await append(disk, 1, 2)
      stall = Promise.withResolvers()
      const writing = append(disk, 3, 3)
      const reasons = await reasonsOfStop()
      stall.resolve()
      await writing
      await until('the directory is free', () => open(directory).catch(() => undefined))
      assert.deepEqual(reasons, ['a write has stalled'])
    })

    it('causes no warning after a failed write if the directory has its earlier format', async () => {
      await append(disk, 1, 5)
      await write(disk, value('vote', 1))
      failBatches(systemError('EIO', 'i/o error'))
      await assert.rejects(write(disk, value('vote', 2)))
      assert.deepEqual(await reasonsOfStop(), [])
      assert.equal(await formatOf(directory), 11)
    })
  })

  it('loses no acknowledged write of a process that is killed while it appends', async () => {
    const random = seededRandom(1)
    const directory = freshDirectory()
    const program = fileURLToPath(new URL('../../programs/journal-writer.ts', import.meta.url))
    for (let kill = 0; kill < 5; kill++) {
      const child = spawn(process.execPath, [program, directory], {
        stdio: ['ignore', 'pipe', 'inherit'],
      })
      const closed = once(child, 'close')
      let left = 1 + integerBelow(random, 2 * blockCount)
      let acknowledged = 0
      for await (const line of createInterface({ input: child.stdout })) {
        acknowledged = Number(line)
        if (--left === 0) child.kill('SIGKILL')
      }
      assert.deepEqual(await closed, [null, 'SIGKILL'])
      const entries = (await open(crashed(directory), adopt)).stored?.entries ?? []
      assert.ok([acknowledged, acknowledged + 1].includes(entries.length), `${entries.length}`)
      for (const [i, bytes] of entries.entries()) assert.deepEqual(bytes, numberedEntry(i + 1))
    }
  })
})
