import assert from 'node:assert/strict'
import type { PortsOptions } from '../../src/index.ts'
import { mockDns } from '../support/mock-dns.ts'
import { NameServer } from '../support/name-server.ts'
import { until } from '../support/until.ts'
import { closeAll, record } from '../support/world.ts'

describe('a list of replicas with DNS names', () => {
  const assumed = { lagMs: 2_000, isLagAssumed: true }
  let server: NameServer
  let undo: () => void
  let warnings: string[]

  beforeEach(async () => {
    server = await NameServer.start()
    server.reply = () => ['127.0.0.2']
    undo = mockDns(server, () => [])
    warnings = []
  })

  afterEach(async () => {
    await closeAll()
    undo()
    server.close()
  })

  function open(sources: Partial<PortsOptions['discovery']>, list: PortsOptions['list'] = assumed) {
    const discovery = { lan: false, seeds: [], ...sources }
    return record({ discovery, list, warn: ({ error }) => warnings.push(error.message) })
  }

  it('allows for a cache of 30 s unless the lag was given', async () => {
    const dns = 'peers.test.:1'
    const { list } = (await open({ dns })).ports
    assert.deepEqual([list?.lagMs, list?.cacheMs], [2_000, 32_000])
    assert.equal((await open({ dns }, { lagMs: 2_000 })).ports.list?.cacheMs, 2_000)
    assert.equal((await open({ dns }, { ...assumed, lagMs: 40_000 })).ports.list?.cacheMs, 40_000)
    const seeds = ['a.test.:1']
    assert.equal((await open({ seeds, resolve: () => [] })).ports.list?.cacheMs, 32_000)
    assert.equal((await open({ seeds })).ports.list?.cacheMs, 2_000, 'the list of a host')
  })

  it('allows for it from the first name that a function returns', async () => {
    const results = [['127.0.0.2:1'], ['a.test.:1'], []]
    const peer = await open({ resolve: () => results.shift() ?? [] })
    for (const [i, cacheMs] of [2_000, 32_000, 32_000].entries()) {
      peer.ports.list?.read(i)
      await peer.nth('listed', i)
      assert.equal(peer.ports.list?.cacheMs, cacheMs)
    }
  })

  it('is read without a warning when a query is lost', async () => {
    const peer = await open({ resolve: () => ['a.test.:1'] })
    server.reply = () => (server.asked.length === 1 ? 'lost' : ['127.0.0.2'])
    peer.ports.list?.read(0)
    assert.deepEqual((await peer.nth('listed')).addresses, ['127.0.0.2:1'])
    assert.deepEqual(warnings, [])
  })

  it('gives no reading while the server fails, and an empty one when it denies the name', async () => {
    const peer = await open({ resolve: () => ['a.test.:1'] })
    server.reply = () => 'SERVFAIL'
    peer.ports.list?.read(0)
    assert.match(await until('it warns', () => warnings[0]), /ESERVFAIL.*cluster goes on/)
    server.reply = () => 'NXDOMAIN'
    peer.ports.list?.read(1)
    const { startedAt, addresses } = await peer.nth('listed')
    assert.deepEqual([startedAt, addresses], [1, []])
  })
})
