import assert from 'node:assert/strict'
import fs, { readdirSync, readFileSync, statSync, truncateSync } from 'node:fs'
import { join } from 'node:path'
import { setTimeout as delay } from 'node:timers/promises'
import type { StorageRecord } from '@quorate/kernel'
import { ClassicLevel } from 'classic-level'
import type { Disk } from '../../../src/storage/open-disk.ts'
import { closeDisk, freshDirectory, open, removeAll, write } from '../support/directories.ts'
import { replace, restoreSystem } from '../support/systems.ts'

const mebibyte = 2 ** 20

/** Writes a log and its snapshots, as a peer does. */
class Log {
  readonly disk: Disk
  last = 0

  constructor(disk: Disk) {
    this.disk = disk
  }

  /** Appends about this many MiB, in writes of 256 KiB or of one entry. */
  async append(mebibytes: number, entryBytes = 64 * 1_024): Promise<void> {
    const bytes = new Uint8Array(entryBytes)
    const length = Math.ceil((256 * 1_024) / entryBytes)
    for (let left = mebibytes * mebibyte; left > 0; left -= length * entryBytes) {
      const next = (): StorageRecord => ({ type: 'entry', index: ++this.last, bytes })
      await write(this.disk, ...Array.from({ length }, next))
    }
  }

  /** Replaces the whole log by a snapshot with parts of these sizes. */
  async compact(...parts: number[]): Promise<void> {
    for (const [i, size] of parts.entries()) {
      await write(this.disk, { type: 'value', name: `part-${i}`, bytes: new Uint8Array(size) })
    }
    await write(this.disk, { type: 'compact', upTo: this.last })
  }
}

function mebibytesIn(directory: string): number {
  const store = join(directory, 'store')
  const sizeOf = (name: string) => statSync(join(store, name), { throwIfNoEntry: false })?.size ?? 0
  return readdirSync(store).reduce((sum, name) => sum + sizeOf(name), 0) / mebibyte
}

async function until(isMet: () => boolean | Promise<boolean>): Promise<void> {
  const signal = AbortSignal.timeout(30_000)
  while (!(await isMet())) await delay(10, undefined, { signal })
}

describe('the disk space of obsolete data', function () {
  this.timeout(120_000)
  const { compactRange } = ClassicLevel.prototype
  let directory: string
  let log: Log
  /** Calling one lets that step of a pass begin. */
  let heldSteps: (() => void)[]

  beforeEach(async () => {
    directory = freshDirectory()
    log = new Log(await open(directory))
    heldSteps = []
  })

  afterEach(async () => {
    restoreSystem()
    ClassicLevel.prototype.compactRange = compactRange
    for (const begin of heldSteps) begin()
    await removeAll()
  })

  function holdSteps(): void {
    ClassicLevel.prototype.compactRange = async function (start, end) {
      await new Promise<void>((resolve) => heldSteps.push(resolve))
      if (this.status === 'open') await compactRange.call(this, start, end, {})
    }
  }

  /** Lets each step start its new log, and holds its end. */
  function holdEndsOfSteps(): void {
    ClassicLevel.prototype.compactRange = async function (start, end) {
      await compactRange.call(this, start, end, {})
      await new Promise<void>((resolve) => heldSteps.push(resolve))
    }
  }

  for (const entryBytes of [100, 10_000, 1_000_000]) {
    it(`is freed after each compaction of a log with entries of ${entryBytes} bytes`, async () => {
      for (let i = 0; i < 10; i++) {
        await log.append(8, entryBytes)
        assert.ok(mebibytesIn(directory) < 48, `${mebibytesIn(directory)} MiB in round ${i}`)
        await log.compact(1_000)
      }
      await until(() => mebibytesIn(directory) < 2)
      await log.append(0.1, entryBytes)
      await closeDisk(log.disk)
      const { firstIndex, entries } = (await open(directory)).stored ?? assert.fail()
      assert.equal(firstIndex + entries.length - 1, log.last)
    })
  }

  it('is freed after the store has shrunk', async () => {
    await log.append(1)
    await log.compact(...Array(48).fill(mebibyte / 2))
    await log.append(8)
    await log.compact(...Array(48).fill(0))
    await until(() => mebibytesIn(directory) < 2)
  })

  it('is freed after a restart, without a further compaction of the log', async () => {
    ClassicLevel.prototype.compactRange = async () => {}
    await log.append(1)
    await log.compact(...Array(24).fill(mebibyte / 2))
    await log.compact(...Array(24).fill(0))
    await closeDisk(log.disk)
    assert.ok(mebibytesIn(directory) > 10)
    ClassicLevel.prototype.compactRange = compactRange
    await open(directory)
    await until(() => mebibytesIn(directory) < 2)
  })

  it("lets writes continue during a step, until they could fill LevelDB's write buffer", async () => {
    holdEndsOfSteps()
    await log.append(9)
    await log.compact(1_000)
    await until(() => heldSteps.length > 0)
    await log.append(2)
    const before = log.last
    const more = log.append(3)
    assert.equal(await Promise.race([more, delay(500, 'waits')]), 'waits')
    assert.ok(log.last - before <= 16)
    heldSteps[0]?.()
    await more
  })

  it('holds writes back during a step that has not started a new write buffer', async () => {
    holdSteps()
    await log.append(9)
    await log.compact(1_000)
    await until(() => heldSteps.length > 0)
    const more = log.append(0.1)
    assert.equal(await Promise.race([more, delay(200, 'waits')]), 'waits')
    heldSteps[0]?.()
    await more
  })

  it('syncs the log that holds a write during a step, and fails the write if that fails', async () => {
    const text = 'written during the step'
    const openFile = fs.promises.open
    replace(fs.promises, 'open', async (path, ...rest) => {
      const file = await openFile(path, ...rest)
      const datasync = async () => {
        if (readFileSync(path).includes(text)) throw new Error('the sync has failed')
      }
      return Object.assign(file, { datasync })
    })
    holdEndsOfSteps()
    await log.append(9)
    await log.compact(1_000)
    await until(() => heldSteps.length > 0)
    const written = write(log.disk, { type: 'value', name: 'vote', bytes: Buffer.from(text) })
    await assert.rejects(written, /the sync has failed/)
  })

  it('starts no further step once the store closes', async () => {
    holdSteps()
    await log.append(40, mebibyte)
    await log.compact(1_000)
    await until(() => heldSteps.length > 0)
    const [begin] = heldSteps
    await closeDisk(log.disk)
    begin?.()
    await delay(200)
    assert.equal(heldSteps.length, 1)
  })

  it("starts LevelDB's manifest and info log again once they are long", async () => {
    const store = join(directory, 'store')
    const manifest = () => readFileSync(join(store, 'CURRENT'), 'latin1')
    const first = manifest()
    truncateSync(join(store, 'LOG'), 2 * mebibyte)
    await log.append(9)
    await log.compact(1_000)
    const compacted = log.last
    await until(async () => {
      await log.append(0.1)
      return manifest() !== first
    })
    assert.ok(statSync(join(store, 'LOG')).size < mebibyte)
    await closeDisk(log.disk)
    assert.equal((await open(directory)).stored?.entries.length, log.last - compacted)
  })
})
