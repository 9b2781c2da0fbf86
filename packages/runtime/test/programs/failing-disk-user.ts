/**
 * Creates, writes, reopens, compacts and closes a store many times, under `failing-disk.c`. Each time,
 * a later call of one kind fails. Afterwards the store must open with every acknowledged write.
 */
import assert from 'node:assert/strict'
import { openSync, readFileSync, rmSync, writeSync } from 'node:fs'
import { constants } from 'node:os'
import { join } from 'node:path'
import { ClassicLevel } from 'classic-level'
import { openDisk } from '../../src/storage/open-disk.ts'
import { write } from '../storage/support/directories.ts'

const [kind = '', points] = process.argv.slice(2)
const { FAILING_PLAN = '', FAILING_FOLDER = '' } = process.env
const options = { directory: join(FAILING_FOLDER, 'peer'), cluster: 'test' }
const plan = openSync(FAILING_PLAN, 'r+')
const repair = () => writeSync(plan, Buffer.alloc(16), 0, 16, 16)
const callsSeen = () => readFileSync(FAILING_PLAN).readInt32LE()

let steps = 0
const { compactRange } = ClassicLevel.prototype
ClassicLevel.prototype.compactRange = function (start, end) {
  return compactRange.call(this, start, end, {}).finally(() => steps++)
}

async function use(acknowledged) {
  let disk = await openDisk(options)
  acknowledged.key = disk.privateKey
  const append = async (length) => {
    const index = acknowledged.index + 1
    await write(disk, { type: 'entry', index, bytes: Buffer.alloc(length, index) })
    acknowledged.index = index
  }
  try {
    for (const length of [10, 10, 10, 70_000]) await append(length)
    await disk.close()
    disk = await openDisk(options)
    disk.storage.watch?.(repair)
    for (let i = 0; i < 3; i++) await append(3_000_000)
    steps = 0
    await write(disk, { type: 'compact', upTo: acknowledged.index - 1 })
    for (let i = 0; i < 60 && steps === 0; i++) await append(20_000)
    for (const length of [10, 10]) await append(length)
  } finally {
    await disk.close()
  }
}

async function run(first, last, code) {
  writeSync(1, `${kind} calls ${first} to ${last} fail with ${code}\n`)
  writeSync(plan, Int32Array.of(0, first, last, constants.errno[code]), 0, 16, 0)
  writeSync(plan, kind, 16)
  const acknowledged = { index: 0, key: undefined }
  await use(acknowledged).catch((error) => {
    if (first === 0 || error.code !== 'ERR_QUORATE_STORAGE') throw error
  })
  repair()
  const disk = await openDisk(options)
  await disk.close()
  const { firstIndex = 1, entries = [] } = disk.stored ?? {}
  assert.ok(firstIndex + entries.length > acknowledged.index, 'an acknowledged write is lost')
  for (const [i, bytes] of entries.entries()) assert.equal(bytes.at(-1), firstIndex + i)
  assert.ok(disk.privateKey.equals(acknowledged.key ?? disk.privateKey), 'the identity is lost')
  rmSync(options.directory, { recursive: true })
}

await run(0, 0, 'EIO')
const calls = callsSeen()
assert.ok(calls > 0 && steps > 0, `${calls} calls were seen, and ${steps} steps of compaction`)
const count = Math.min(calls, Number(points))
for (let point = 0; point < count; point++) {
  const first = Math.ceil(((point + 0.5) * calls) / count)
  await run(first, first, 'EIO')
  await run(first, 2 ** 30, 'ENOSPC')
}
