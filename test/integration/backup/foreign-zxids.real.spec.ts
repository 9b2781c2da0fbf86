/** A backup of imported nodes has zxids that are not revisions of any cluster. */
import assert from 'node:assert/strict'
import { createHash } from 'node:crypto'
import { createPeer, uniqueCluster } from '@quorate/test-support/peers'
import { within } from '@quorate/test-support/until'
import { envOf, start } from '../command/run.ts'
import { clientOf, treeOf } from './nodes.ts'

const zxid = (7n << 32n) + 5n
const node = {
  czxid: '0',
  mzxid: `${zxid}`,
  pzxid: `${zxid + 1n}`,
  ctime: 0,
  mtime: 1_000,
  version: 2 ** 32 - 2,
  aversion: 1,
  sequence: 4,
}
const header = {
  format: 'quorate-backup',
  version: 2,
  cluster: 'source',
  clusterId: '0'.repeat(32),
  epoch: 1,
  revision: 1,
  sequence: 0,
  createdAt: '2026-01-01T00:00:00.000Z',
  keys: 1,
  hasVersions: true,
  parents: 1,
}
const lines = [
  header,
  { path: '/', value: 'AQ==', version: 0, node },
  { path: '/box', value: '', version: 1, node: { ...node, czxid: `${zxid}`, isNull: true } },
]
const body = lines.map((line) => `${JSON.stringify(line)}\n`).join('')
const sha256 = createHash('sha256').update(body).digest('hex')
const backup = Buffer.from(`${body}${JSON.stringify({ sha256 })}\n`)

describe('Nodes with the zxids of another server', function () {
  this.timeout(120_000)

  for (const bootstrap of [{ expect: 1 }, 'auto'] as const) {
    it(`keep them, below all later ones, with bootstrap ${JSON.stringify(bootstrap)}`, async () => {
      await using peer = await createPeer({ cluster: uniqueCluster('zxids'), bootstrap })
      await within('it is ready', peer.ready())
      const { code, stderr } = await start(envOf(peer), ['restore', '-'], backup).done
      assert.equal(code, 0, stderr)
      await peer.state.sync()
      const client = await clientOf(peer)
      const [{ data, mzxid, pzxid, version, cversion } = assert.fail()] = await treeOf(client)
      // The root's children are `/box` and `/zookeeper`.
      assert.deepEqual([data, mzxid, pzxid, version, cversion], ['1', zxid, zxid + 1n, -2, 6])
      const created = await client.create('/box/n-', 2)
      assert.equal(created.body.text(), '/box/n-0000000004')
      assert.ok(created.zxid > zxid + 1n)
    })
  }
})
