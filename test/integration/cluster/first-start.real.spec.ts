/** What a peer checks before it starts a cluster, and the tokens that the cluster starts from. */
import assert from 'node:assert/strict'
import { mkdtempSync, rmSync } from 'node:fs'
import { tmpdir } from 'node:os'
import { join } from 'node:path'
import {
  bootstrapPeers,
  createPeer,
  leaderOf,
  stopAll,
  uniqueCluster,
} from '@quorate/test-support/peers'
import { until, within } from '@quorate/test-support/until'
import { lock } from 'quorate/recipes'

const bootstrap = { expect: 1 }

describe('a peer with expect', () => {
  for (const way of ['multicast', 'a seed']) {
    it(`of 1 joins a live cluster that it finds by ${way}`, async () => {
      const cluster = uniqueCluster('live')
      await using first = await createPeer({ cluster, bootstrap })
      await within('a write', first.state.text.set('/owner', 'first'))
      const discovery = way === 'a seed' ? { seeds: [first.address] } : {}
      await using second = await createPeer({ cluster, name: 'second', bootstrap, discovery })
      assert.equal((await within('a read', second.state.text.get('/owner')))?.value, 'first')
    })
  }

  it('waits while its list cannot be read, and starts once the listed peer has answered', async () => {
    const cluster = uniqueCluster('listed')
    let warning = ''
    const warn = ({ reason }) => {
      warning = reason ?? warning
    }
    const logger = { debug() {}, info() {}, warn, error() {} }
    await using joiner = await createPeer({ cluster, discovery: { lan: false }, logger })
    let list: string[] | undefined
    await using first = await createPeer({
      cluster,
      bootstrap,
      discovery: { resolve: () => list ?? Promise.reject(new Error('down')) },
      logger,
    })
    await until('it says why', async () => {
      await assert.rejects(first.ready({ signal: AbortSignal.timeout(1_500) }))
      return /list of peers cannot be read/.test(warning)
    })
    list = [joiner.address]
    await within('it is ready', first.ready())
  })

  for (const size of [1, 3]) {
    it(`of ${size} has higher tokens after a restart in memory`, async () => {
      const cluster = uniqueCluster('tokens')
      const tokensOfStart = async () => {
        const peers = await bootstrapPeers(size, { cluster })
        try {
          const leader = await leaderOf(peers)
          for (let n = 0; n < 20; n++) await leader.state.text.set('/key', `${n}`)
          await using held = await lock(leader, 'job').acquire()
          return { lock: held.fencingToken, leader: leader.leadership.fencingToken }
        } finally {
          await stopAll(peers)
        }
      }
      const [before, after] = [await tokensOfStart(), await tokensOfStart()]
      assert.ok(after.lock > before.lock && after.leader > before.leader)
    })
  }
})

describe('seeds that name only this replica', () => {
  it('are refused beyond loopback, unless the directory has data', async () => {
    const directory = mkdtempSync(join(tmpdir(), 'quorate-seeds-'))
    const options = {
      cluster: uniqueCluster('own-seed'),
      secret: 'r7Hq2vX9kLm4Tz8bW1cN5pYd3Fs6Ja0G',
      listen: { host: '127.0.0.1' },
      storage: directory,
    }
    try {
      const first = await createPeer({ ...options, bootstrap })
      await within('a write', first.state.text.set('/key', 'kept'))
      await first.stop()
      const port = Number(first.address.split(':')[1])
      const own = { listen: { host: '0.0.0.0', port }, advertise: [first.address] }
      const listed = {
        ...options,
        ...own,
        bootstrap: 'auto',
        discovery: { seeds: [first.address] },
      }
      await assert.rejects(createPeer({ ...listed, storage: 'memory' }), /expect: 1/)
      await using again = await createPeer(listed)
      assert.equal((await within('a read', again.state.text.get('/key')))?.value, 'kept')
    } finally {
      rmSync(directory, { recursive: true })
    }
  })
})
