/** The first peer to return after a stop of the whole cluster says which voters it waits for. */
import assert from 'node:assert/strict'
import { mkdtempSync, rmSync } from 'node:fs'
import { tmpdir } from 'node:os'
import { join } from 'node:path'
import { createPeer, stopAll, uniqueCluster } from '@quorate/test-support/peers'
import { until, within } from '@quorate/test-support/until'

describe('a peer that restarts alone on its disk', function () {
  this.timeout(90_000)

  for (const bootstrap of ['auto', { expect: 3 }]) {
    it(`names the absent voters, with bootstrap: ${JSON.stringify(bootstrap)}`, async () => {
      const [cluster, folder] = [uniqueCluster('absent'), mkdtempSync(join(tmpdir(), 'quorate-'))]
      const [peers, warnings] = [[], []]
      const start = async (name, logger) => {
        const storage = join(folder, name)
        peers.push(await createPeer({ cluster, name, bootstrap, storage, logger }))
      }
      try {
        for (const name of ['a', 'b', 'c']) await start(name)
        await within('all are ready', Promise.all(peers.map((peer) => peer.ready())))
        await until('all vote', () => peers.every(({ quorum }) => quorum.voters.length === 3))
        await stopAll(peers)
        const warn = (fields, message) => warnings.push(`${message} ${fields.reason}`)
        await start('a', { debug() {}, info() {}, error() {}, warn })
        // A caller that stops waiting makes the peer warn at once.
        await until('it names them', async () => {
          await assert.rejects(peers[3].ready({ signal: AbortSignal.timeout(200) }))
          return warnings.some((text) => /2 of 3 voters are missing: (b, c|c, b);/.test(text))
        })
      } finally {
        await stopAll(peers)
        rmSync(folder, { recursive: true })
      }
    })
  }
})
