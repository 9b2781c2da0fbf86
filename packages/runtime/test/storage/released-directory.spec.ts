import assert from 'node:assert/strict'
import { createHash } from 'node:crypto'
import { cpSync, statSync } from 'node:fs'
import { join } from 'node:path'
import { load } from '../../src/storage/load.ts'
import type { Disk } from '../../src/storage/open-disk.ts'
import { closeDisk, edit, freshDirectory, open, refusal, removeAll } from './support/directories.ts'
import {
  releasedCluster as cluster,
  unpackReleasedDirectory,
} from './support/released-directory.ts'
import { replaceBirthTimes, restoreSystem } from './support/systems.ts'

/** Compares with what the released code itself loaded from the fixture. */
function assertWhole({ stored }: Disk): void {
  assert.ok(stored !== undefined)
  assert.deepEqual([...stored.values.keys()], ['founding', 'snapshot', 'vote'])
  assert.deepEqual([stored.firstIndex, stored.entries.length], [16_537, 1_498])
  const hash = createHash('sha256')
  for (const [name, bytes] of stored.values) hash.update(name).update(bytes)
  for (const bytes of stored.entries) hash.update(bytes)
  assert.equal(
    hash.digest('hex'),
    '735d0d162847af0fa4eef3fa70254b6e0da64964962d44943be89de3d2f9ab31',
  )
}

/** Records the directory's location the way the release does, as if the release had run here. */
async function recordLocation(directory: string): Promise<void> {
  const place = [directory, join(directory, 'witness')]
    .map((path) => statSync(path, { bigint: true }))
    .map(({ ino, birthtimeNs }) => `${ino}@${birthtimeNs}`)
    .join(' ')
  await edit(directory, async (database) => {
    const loaded = await load(database, directory)
    assert.ok(loaded !== undefined)
    const identity = JSON.parse(new TextDecoder().decode(loaded.values.get('identity')))
    const places = [identity.places[0], place]
    const bytes = new TextEncoder().encode(JSON.stringify({ ...identity, places }))
    await database.batch(loaded.builder.plan([{ type: 'value', name: 'identity', bytes }]))
  })
}

describe('a directory written by the released version', function () {
  this.timeout(20_000)
  let directory: string

  beforeEach(() => {
    directory = freshDirectory()
    unpackReleasedDirectory(directory)
  })

  afterEach(restoreSystem)
  afterEach(removeAll)

  it('needs adopt as a copy, and then opens with its vote, snapshot and log', async () => {
    assert.equal((await refusal(directory, { cluster })).data.problem, 'copied')
    const disk = await open(directory, { cluster, adopt: true })
    assertWhole(disk)
    assert.deepEqual([disk.boot, disk.cut], [3, undefined])
    await closeDisk(disk)
    assertWhole(await open(directory, { cluster }))
  })

  it('opens in place, but not as a copy, on a system without birth times', async () => {
    replaceBirthTimes((_, { ctimeNs }) => ctimeNs)
    await recordLocation(directory)
    const copy = freshDirectory()
    cpSync(directory, copy, { recursive: true })
    assert.equal((await refusal(copy, { cluster })).data.problem, 'copied')
    assertWhole(await open(directory, { cluster }))
  })

  it('opens without adopt where it was written', async () => {
    await recordLocation(directory)
    assertWhole(await open(directory, { cluster }))
  })
})
