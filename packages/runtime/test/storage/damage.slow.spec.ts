/**
 * Damages a store's files, one place at a time. The store must either be refused with the file's
 * name, or hold every acknowledged write. It must never open with less, or crash the process.
 */
import assert from 'node:assert/strict'
import { globSync, readFileSync, rmSync, writeFileSync } from 'node:fs'
import { join } from 'node:path'
import { integerBelow, type QuorateError, seededRandom } from '@quorate/kernel'
import {
  closeDisk,
  entry,
  found,
  freshDirectory,
  keep,
  open,
  removeAll,
  value,
  write,
} from './support/directories.ts'

/** Creates a store with tables, a later log of several blocks, and everything overwritten once. */
async function written(): Promise<string> {
  const directory = freshDirectory()
  for (let startCount = 0; startCount < 2; startCount++) {
    const disk = await open(directory)
    for (let n = 0; n < 40; n++) {
      const index = startCount * 30 + n + 1
      await write(
        disk,
        value('vote', startCount, n),
        entry(index, startCount, n, 1),
        entry(index + 1, n),
      )
      await write(disk, { type: 'value', name: 'founding', bytes: new Uint8Array(3_000).fill(n) })
    }
    await write(disk, value('snapshot', ...Array(300).keys()), {
      type: 'compact',
      upTo: 5 + startCount,
    })
    await closeDisk(disk)
  }
  return directory
}

const files = '{witness,store/{CURRENT,MANIFEST-*,*.log,*.ldb}}'

/** Damages each file in turn, as often as asked, and counts how often it was refused. */
async function damageAll(
  times: number,
  damage: (bytes: Buffer, kind: string) => Buffer | undefined,
): Promise<Map<string, number>> {
  const directory = await written()
  const disk = await open(directory)
  const whole = found(disk)
  await closeDisk(disk)
  const putBack = keep(directory)
  const refused = new Map<string, number>()
  for (const file of globSync(files, { cwd: directory })) {
    const path = join(directory, file)
    const bytes = readFileSync(path)
    const kind = /witness|CURRENT|MANIFEST|log|ldb/.exec(file)?.[0] ?? ''
    for (let turn = 0; turn < times && bytes.length > 0; turn++) {
      const damaged = damage(Buffer.from(bytes), kind)
      if (damaged === undefined) rmSync(path)
      else writeFileSync(path, damaged)
      const error = await errorOf(directory, (disk) => assert.deepEqual(found(disk), whole, file))
      if (error !== undefined) {
        assert.equal(error.code, 'ERR_QUORATE_STORAGE', `${file}: ${error}`)
        assert.equal(error.data.problem, 'damaged', `${file}: ${error}`)
        // A garbled CURRENT names a missing manifest, which is then all that the error can report.
        const named = kind === 'CURRENT' ? /CURRENT|store.+No such file/s : new RegExp(kind)
        assert.match(error.message, named, `it says which file it is: ${file}`)
        assert.match(error.message, /start with an empty directory: .* as a new member$/)
        refused.set(kind, (refused.get(kind) ?? 0) + 1)
      }
      putBack()
    }
  }
  return refused
}

/** Returns the error from opening the directory, or undefined if it opens. */
async function errorOf(
  directory: string,
  inspect: (disk: Awaited<ReturnType<typeof open>>) => void,
): Promise<QuorateError | undefined> {
  let disk: Awaited<ReturnType<typeof open>>
  try {
    // Adopt it, because the test keeps restoring its files.
    disk = await open(directory, { adopt: true })
  } catch (error) {
    return error as QuorateError
  }
  inspect(disk)
  await closeDisk(disk)
  return undefined
}

describe('a damaged store', function () {
  this.timeout(0)

  afterEach(removeAll)

  it('is refused, or has lost nothing, whichever bit is flipped', async () => {
    const random = seededRandom(1)
    const times = 40
    const refused = await damageAll(times, (bytes) => {
      const at = integerBelow(random, bytes.length)
      bytes[at] = (bytes[at] as number) ^ (1 << integerBelow(random, 8))
      return bytes
    })
    for (const kind of ['CURRENT', 'MANIFEST', 'log']) assert.equal(refused.get(kind), times, kind)
    // A few bytes of a table are unused, and the witness file needs only one of its two slots.
    assert.ok((refused.get('ldb') ?? 0) > times)
    assert.equal(refused.get('witness'), undefined)
  })

  it('is refused if a file is truncated anywhere, or both witness slots are lost', async () => {
    const random = seededRandom(2)
    const times = 15
    const refused = await damageAll(times, (bytes, kind) => {
      // A witness slot is a short text followed by padding.
      const end = kind === 'witness' ? 60 : bytes.length
      return bytes.subarray(0, integerBelow(random, end))
    })
    for (const kind of ['witness', 'CURRENT', 'MANIFEST', 'log']) {
      assert.equal(refused.get(kind), times, kind)
    }
    assert.ok((refused.get('ldb') ?? 0) > times, 'every table')
  })

  it('is refused when a file is missing', async () => {
    const refused = await damageAll(1, () => undefined)
    assert.deepEqual([...refused.keys()].sort(), ['CURRENT', 'MANIFEST', 'ldb', 'log', 'witness'])
  })
})
