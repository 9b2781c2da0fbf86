import assert from 'node:assert/strict'
import { decodeBackup, encodeBackup } from '../../src/cli/backup/format.ts'
import { lastingKeys } from '../../src/cli/backup/selection.ts'
import { countersFor } from '../../src/cli/backup/tokens.ts'

const header = {
  cluster: 'a',
  clusterId: 'id',
  epoch: 1,
  revision: 9,
  sequence: 3,
  createdAt: '',
  keys: 1,
}

describe('A backup', () => {
  const keys = [{ path: '/ü', value: Buffer.from([0, 10, 255]), isContainer: false, ttlMs: 5 }]
  const file = Buffer.concat([...encodeBackup(header, keys)])

  it('reads back, however its bytes are split', async () => {
    const backup = await decodeBackup([...file].map((byte) => Buffer.of(byte)))
    assert.deepEqual([backup.header, backup.keys], [header, keys])
  })

  it('is refused if any byte is changed, or it is cut anywhere or extended', async () => {
    for (const [i, byte] of file.entries()) {
      await assert.rejects(decodeBackup([Buffer.from(file.with(i, byte ^ 1))]), { exitCode: 6 })
      await assert.rejects(decodeBackup([file.subarray(0, i)]), { exitCode: 6 })
    }
    await assert.rejects(decodeBackup([file, file]), { exitCode: 6 })
  })

  it('omits a container that has only ephemeral keys, but keeps an unused one', () => {
    const key = (path: string, owner?: number) => ({ path, owner, isContainer: !owner })
    const all = [key('/a'), key('/a/b'), key('/a/b/c', 1), key('/d')]
    assert.deepEqual(lastingKeys(all), [key('/d')])
  })

  it('raises nothing in the cluster that it came from, except to exceed a given token', () => {
    const target = { cluster: 'id', epoch: 1, revision: 20, sequence: 3 }
    const takeover = { header, target, nowMs: 1, aboveToken: undefined }
    assert.equal(countersFor(takeover), undefined)
    const raised = countersFor({ ...takeover, aboveToken: 2n ** 49n + 5n })
    assert.deepEqual(raised, { epoch: 3, revision: 6, sequence: 3 })
  })
})
