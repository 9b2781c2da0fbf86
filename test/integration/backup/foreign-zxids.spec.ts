/** Nodes from a real ZooKeeper keep their zxids, which are not revisions of this cluster. */
import assert from 'node:assert/strict'
import { createPeer, uniqueCluster } from '@quorate/test-support/peers'
import { within } from '@quorate/test-support/until'
import {
  restoreNodes,
  type SavedNode,
  savedNodeAt,
} from '../../../packages/quorate/src/cli/backup/nodes.ts'
import { clientOf, treeOf } from './nodes.ts'

const zxid = (7n << 32n) + 5n
const root: SavedNode = {
  path: '/',
  data: Uint8Array.of(1),
  acl: [],
  czxid: 0n,
  mzxid: zxid,
  pzxid: zxid + 1n,
  ctime: 0,
  mtime: 1_000,
  version: -2,
  aversion: 1,
  sequence: 4,
  isContainer: false,
  ttlMs: undefined,
}
const box: SavedNode = { ...root, path: '/box', data: undefined, czxid: zxid, isContainer: true }

describe('Nodes with the zxids of another server', function () {
  this.timeout(60_000)

  for (const bootstrap of [{ expect: 1 }, 'auto'] as const) {
    it(`keep them, below all later ones, with bootstrap ${JSON.stringify(bootstrap)}`, async () => {
      await using peer = await createPeer({ cluster: uniqueCluster('zxids'), bootstrap })
      await within('it is ready', peer.ready())
      await restoreNodes({
        peer,
        nodes: [box, root],
        id: 'source',
        aboveZxid: undefined,
        mayReplace: false,
        ask: (request) => request({ signal: AbortSignal.timeout(30_000) }),
        progress: () => {},
      })
      assert.deepEqual([savedNodeAt(peer, '/'), savedNodeAt(peer, '/box')], [root, box])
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
